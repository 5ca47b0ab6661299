package org.hito.publication.document;

import static org.hito.publication.document.AllowedAnswers.MAP_CLUSTER;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.creation.map.MapDrawing;
import org.hito.creation.map.MapDrawings;
import org.hito.creation.map.MapState;
import org.hito.platform.print.Block;

/** The cluster as it is and as it should be, each with the team's reading of it, and the same as tables. */
record MapSection(ClusterFacts facts, DocumentText text, MapDrawings maps) {

    private static final List<String> ZONES = List.of("INPUT", "SUPPORT", "OUTPUT");

    Section section() {
        Answers answers = facts.of(MAP_CLUSTER);
        Optional<MapDrawing> today = maps.untitled(answers.data(), MapState.AS_IS);
        return Section.of(text, "map", answers.approval())
                .label(text.shared("creation.map.components"))
                .add(components(answers.rows("components")))
                .label(present("map.today"))
                .add(picture(today))
                .note(String.join("\n", today.map(MapDrawing::undrawn).orElse(List.of())))
                .prose(answers.text("asIs"))
                .label(text.get("map.critical"))
                .add(criticalConnections(answers.rows("links")))
                .label(text.get("map.desired"))
                .add(desired(answers));
    }

    private List<Block> criticalConnections(List<Answers> links) {
        return new TableBuilder<>(
                        text,
                        links.stream()
                                .filter(it -> it.text("critical").equals("true"))
                                .toList())
                .column("from", 33, it -> it.text("from"))
                .column("to", 35, it -> it.text("to"))
                .column("flow", 17, it -> it.choice("nature"))
                .titled(present("column.strength"), 17, this::strength)
                .build();
    }

    private String present(String key) {
        return text.present(key, facts.of(MAP_CLUSTER).approval(), facts.today());
    }

    /** In the words of the map's legend. */
    private String strength(Answers link) {
        return switch (link.text("strength")) {
            case "HIGH", "MEDIUM", "LOW" -> text.shared("creation.map.arrow." + link.text("strength"));
            case "NONE" -> text.shared("creation.map.arrow.ABSENT");
            default -> link.choice("strength");
        };
    }

    /** The picture is left out if nothing is missing today, because it would be the same. */
    private List<Block> desired(Answers answers) {
        boolean hasGaps = answers.rows("components").stream().anyMatch(MapSection::planned)
                || answers.rows("links").stream()
                        .anyMatch(it -> it.text("strength").equals("NONE"));
        return Section.of(text, "map", answers.approval())
                .add(picture(hasGaps ? maps.untitled(answers.data(), MapState.SHOULD_BE) : Optional.empty()))
                .note(hasGaps ? text.get("map.desired.note") : "")
                .prose(answers.text("shouldBe"))
                .blocks();
    }

    private List<Block> components(List<Answers> components) {
        List<String> zones = ZONES.stream()
                .filter(zone ->
                        components.stream().anyMatch(it -> it.text("role").equals(zone)))
                .toList();
        return new TableBuilder<>(text, zones)
                .column("zone", 16, it -> text.shared("creation.map." + it))
                .titled(present("column.existing"), 44, it -> names(components, it, false))
                .column("missing", 40, it -> names(components, it, true))
                .build();
    }

    private static String names(List<Answers> components, String zone, boolean planned) {
        return components.stream()
                .filter(it -> it.text("role").equals(zone) && planned(it) == planned)
                .map(it -> "•\u00a0" + it.text("name"))
                .collect(Collectors.joining("\n"));
    }

    private static boolean planned(Answers component) {
        return component.text("state").equals("SHOULD_BE");
    }

    private static List<Block.Picture> picture(Optional<MapDrawing> map) {
        return map.stream().map(it -> new Block.Picture(it.drawing())).toList();
    }
}
