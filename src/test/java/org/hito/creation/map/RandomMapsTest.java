package org.hito.creation.map;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Rectangle;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.platform.print.Drawing;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Lays out generated maps, and checks that each can be read. */
class RandomMapsTest {

    private static final List<String> ROLES = List.of("INPUT", "OUTPUT", "SUPPORT");
    private static final List<String> LEVELS = List.of("NONE", "LOW", "MEDIUM", "HIGH");
    private static final String LETTERS = "aaeeiioouáñbcdlmnprstWM";

    @Test
    void twoHundredMapsHaveWholeNamesAndClearLines() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed * 7919L);
            boolean full = seed % 20 == 0;
            int components = full ? 30 : 1 + random.nextInt(30);
            int links = full ? 45 : random.nextInt(Math.min(45, 2 * components) + 1);
            check("seed " + seed, generate(random, components, links));
        }
    }

    @Test
    void theCacaoMapHasWholeNamesAndClearLines() {
        check("cacao", MapCases.cacao());
    }

    @Test
    void twoComponentsCanHaveAllTheConnections() {
        check("two components", generate(new Random(1), 2, 45));
    }

    private static void check(String name, ObjectNode answers) {
        MapLayout layout = MapLayout.of(answers).orElseThrow();
        Drawing drawing = MapCases.draw(answers, MapState.SHOULD_BE).drawing();
        assertThat(layout.omissions()).as(name).isEmpty();
        assertThat(layout.routes()).as(name).hasSize(answers.path("links").size());
        List<Card> cards = layout.placement().cards();
        assertThat(cards).as(name).hasSize(answers.path("components").size());
        for (Card card : cards) {
            checkText(name, card, answers, drawing);
            assertThat(cards)
                    .as("%s: boxes that overlap", name)
                    .filteredOn(it -> grown(it.area()).intersects(grown(card.area())))
                    .containsExactly(card);
        }
        Set<List<Integer>> taken = new HashSet<>();
        layout.routes().forEach(route -> checkRoute(name, route, layout.placement(), taken));
    }

    /** The labels that start in a box end in it, do not touch each other, and spell the whole name. */
    private static void checkText(String name, Card card, ObjectNode answers, Drawing drawing) {
        Rectangle box = grown(card.area());
        List<Drawing.Label> labels = drawing.labels().stream()
                .filter(it -> box.contains(it.x(), it.y()))
                .toList();
        List<Rectangle2D> bounds = labels.stream()
                .<Rectangle2D>map(it -> new Rectangle2D.Double(it.x(), it.y() - 7, it.width(), 9))
                .toList();
        assertThat(bounds)
                .as(name)
                .isNotEmpty()
                .allMatch(it -> box.contains(it)
                        && bounds.stream().filter(it::intersects).count() == 1);
        String typed = answers.path("components")
                .path(card.component().number() - 1)
                .path("name")
                .asString();
        assertThat(labels.stream()
                        .map(Drawing.Label::text)
                        .collect(Collectors.joining())
                        .replace(" ", ""))
                .as(name)
                .startsWith(typed.replace(" ", ""));
    }

    /** Walks a route point by point. Only its two ends may touch a box, and no other route may take the same step. */
    private static void checkRoute(String name, Route route, Placement placement, Set<List<Integer>> taken) {
        List<Rectangle> boxes =
                placement.cards().stream().map(it -> grown(it.area())).toList();
        assertThat(grown(placement.areaOf(route.connection().from()))
                        .contains(route.start().x(), route.start().y()))
                .as("%s: starts on its box", name)
                .isTrue();
        assertThat(grown(placement.areaOf(route.connection().to()))
                        .contains(route.end().x(), route.end().y()))
                .as("%s: ends on its box", name)
                .isTrue();
        List<String> faults = new ArrayList<>();
        for (int i = 1; i < route.corners().size(); i++) {
            Route.Corner a = route.corners().get(i - 1);
            Route.Corner b = route.corners().get(i);
            assertThat(a.x() == b.x() || a.y() == b.y())
                    .as("%s: orthogonal", name)
                    .isTrue();
            int dx = Integer.signum(b.x() - a.x());
            int dy = Integer.signum(b.y() - a.y());
            for (int step = 3; step < Math.abs(b.x() - a.x() + b.y() - a.y()); step += 6) {
                int x = a.x() + dx * step;
                int y = a.y() + dy * step;
                if (boxes.stream().anyMatch(it -> it.contains(x, y)) || !taken.add(List.of(x, y))) {
                    faults.add(x + "," + y);
                }
            }
        }
        assertThat(faults).as("%s: points on a box or on another line", name).isEmpty();
    }

    private static Rectangle grown(Area area) {
        return new Rectangle(area.x() - 1, area.y() - 1, area.width() + 2, area.height() + 2);
    }

    /** Some maps have a single role, and in some every connection starts at the same component. */
    private static ObjectNode generate(Random random, int components, int links) {
        ObjectNode answers = JsonMapper.shared().createObjectNode();
        List<String> roles = random.nextInt(8) == 0 ? List.of(ROLES.get(random.nextInt(3))) : ROLES;
        List<String> names = new ArrayList<>();
        for (int i = 0; i < components; i++) {
            names.add(name(random, i));
            MapCases.component(answers, names.get(i), roles.get(random.nextInt(roles.size())))
                    .put("state", random.nextInt(4) == 0 ? "SHOULD_BE" : "AS_IS")
                    .put("presence", random.nextBoolean() ? "HIGH" : "LOW")
                    .put("quantity", (int) Math.pow(10, random.nextInt(7)))
                    .put("quality", LEVELS.get(random.nextInt(4)));
        }
        boolean hub = random.nextInt(8) == 0;
        for (int i = 0; i < links && components > 1; i++) {
            int from = hub ? 0 : random.nextInt(components);
            int to = (from + 1 + random.nextInt(components - 1)) % components;
            MapCases.link(answers, names.get(from), names.get(to))
                    .put("strength", LEVELS.get(random.nextInt(4)))
                    .put("critical", random.nextBoolean());
        }
        return answers;
    }

    private static String name(Random random, int number) {
        int length = random.nextInt(5) == 0 ? 120 : 5 + random.nextInt(116);
        boolean oneWord = random.nextInt(10) == 0;
        StringBuilder name = new StringBuilder(number + "x");
        while (name.length() < length) {
            name.append(!oneWord && random.nextInt(7) == 0 ? ' ' : LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return name.toString();
    }
}
