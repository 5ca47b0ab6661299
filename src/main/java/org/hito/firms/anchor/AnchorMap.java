package org.hito.firms.anchor;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.firms.need.Need;
import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/**
 * The layout of the diagram of anchor firms and their linked firms. As in the cluster map, suppliers are on the left and
 * outlets on the right, with anchor firms between. All lengths are in drawing units.
 */
public record AnchorMap(int width, int height, List<Box> boxes, List<Line> lines) {

    private static final int WIDTH = 920;
    private static final int MARGIN = 20;
    private static final int BOX_WIDTH = 250;
    private static final int BOX_HEIGHT = 48;
    private static final int STEP = 64;
    private static final int HEADING = 44;
    private static final int LONGEST_NAME = 30;
    private static final int THINNEST = 2;
    private static final int THICKEST = 12;

    /** The chain links that come after the anchor. All others come before it. */
    private static final Set<ChainLink> AFTER = Set.of(ChainLink.DISTRIBUTION, ChainLink.COMPLEMENTARY_PRODUCT);

    /** The column in which a firm is drawn. */
    enum Column {
        BEFORE(MARGIN, STEP),
        /** Spaced more widely, to leave room for the lines between anchors. */
        ANCHOR((WIDTH - BOX_WIDTH) / 2, 2 * STEP),
        AFTER(WIDTH - MARGIN - BOX_WIDTH, STEP);

        private final int x;
        private final int step;

        Column(int x, int step) {
            this.x = x;
            this.step = step;
        }
    }

    /** @param name shortened to fit; {@code title} is the full name */
    public record Box(UUID firm, String name, String title, int x, int y, int width, int height, boolean anchor) {

        int middle() {
            return y + height / 2;
        }
    }

    /**
     * @param thickness grows with the pesos per year
     * @param title the names of the anchor and the linked firm
     */
    public record Line(int x1, int y1, int x2, int y2, int thickness, String title) {}

    /** @param links each firm's chain link, if known */
    static AnchorMap of(List<AnchorFirm> anchors, Map<UUID, ChainLink> links) {
        Map<Column, Set<Need.Firm>> columns = columns(anchors, links);
        int tallest = columns.entrySet().stream()
                .mapToInt(it -> it.getValue().size() * it.getKey().step)
                .max()
                .orElse(0);
        Map<UUID, Box> boxes = new HashMap<>();
        columns.forEach((column, firms) -> {
            int y = HEADING + (tallest - firms.size() * column.step + column.step - BOX_HEIGHT) / 2;
            for (Need.Firm it : firms) {
                boxes.put(it.id(), box(it, column, y));
                y += column.step;
            }
        });
        return new AnchorMap(
                WIDTH,
                HEADING + tallest,
                columns.values().stream()
                        .flatMap(Set::stream)
                        .map(it -> Objects.requireNonNull(boxes.get(it.id())))
                        .toList(),
                lines(anchors, boxes));
    }

    private static Map<Column, Set<Need.Firm>> columns(List<AnchorFirm> anchors, Map<UUID, ChainLink> links) {
        Set<Need.Firm> pulling = new LinkedHashSet<>();
        anchors.forEach(it -> pulling.add(it.firm()));
        Map<Column, Set<Need.Firm>> columns = new EnumMap<>(Column.class);
        columns.put(Column.BEFORE, new LinkedHashSet<>());
        columns.put(Column.ANCHOR, pulling);
        columns.put(Column.AFTER, new LinkedHashSet<>());
        for (AnchorFirm anchor : anchors) {
            for (AnchorFirm.LinkedFirm it : anchor.pulls()) {
                boolean placed = columns.values().stream().anyMatch(column -> column.contains(it.firm()));
                if (!placed) {
                    Objects.requireNonNull(
                                    columns.get(column(it, links.get(it.firm().id()))))
                            .add(it.firm());
                }
            }
        }
        return columns;
    }

    private static Column column(AnchorFirm.LinkedFirm it, @Nullable ChainLink link) {
        boolean after = it.kind() == PullKind.DISTRIBUTION || link != null && AFTER.contains(link);
        return after ? Column.AFTER : Column.BEFORE;
    }

    private static Box box(Need.Firm it, Column column, int y) {
        String name = it.name().length() <= LONGEST_NAME
                ? it.name()
                : it.name().substring(0, LONGEST_NAME - 1).strip() + "…";
        return new Box(it.id(), name, it.name(), column.x, y, BOX_WIDTH, BOX_HEIGHT, column == Column.ANCHOR);
    }

    /** Draws one line per pair of firms, as thick as their total yearly amount. */
    private static List<Line> lines(List<AnchorFirm> anchors, Map<UUID, Box> boxes) {
        BigDecimal most = anchors.stream()
                .flatMap(it -> sums(it).values().stream())
                .max(BigDecimal::compareTo)
                .orElse(BigDecimal.ZERO);
        List<Line> lines = new ArrayList<>();
        for (AnchorFirm anchor : anchors) {
            Box from = Objects.requireNonNull(boxes.get(anchor.firm().id()));
            sums(anchor).forEach((firm, yearly) -> {
                Box to = Objects.requireNonNull(boxes.get(firm.id()));
                if (to != from) {
                    lines.add(line(from, to, thickness(yearly, most)));
                }
            });
        }
        return lines;
    }

    private static Map<Need.Firm, BigDecimal> sums(AnchorFirm anchor) {
        return anchor.pulls().stream()
                .collect(Collectors.groupingBy(
                        AnchorFirm.LinkedFirm::firm,
                        LinkedHashMap::new,
                        Collectors.reducing(
                                BigDecimal.ZERO,
                                it -> Objects.requireNonNullElse(it.yearly(), BigDecimal.ZERO),
                                BigDecimal::add)));
    }

    private static int thickness(BigDecimal yearly, BigDecimal most) {
        return most.signum() == 0
                ? THINNEST
                : THINNEST + (int) Math.round(yearly.doubleValue() / most.doubleValue() * (THICKEST - THINNEST));
    }

    private static Line line(Box from, Box to, int thickness) {
        String title = from.title() + " → " + to.title();
        if (from.x() == to.x()) {
            int x = from.x() + from.width() / 2;
            boolean down = to.y() > from.y();
            return new Line(
                    x,
                    down ? from.y() + from.height() : from.y(),
                    x,
                    down ? to.y() : to.y() + to.height(),
                    thickness,
                    title);
        }
        boolean left = to.x() < from.x();
        return new Line(
                left ? from.x() : from.x() + from.width(),
                from.middle(),
                left ? to.x() + to.width() : to.x(),
                to.middle(),
                thickness,
                title);
    }
}
