package org.hito.creation.map;

import java.util.List;
import java.util.stream.Stream;
import org.hito.creation.map.ClusterMap.Box;
import org.hito.creation.map.ClusterMap.Line;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * What the map's page says beside the drawing: what is missing, and the answers about the selected component.
 *
 * @param chosen the selected component, or null
 * @param values the components and connections as tables, and the conclusions drawn from them
 */
public record ClusterMapView(ClusterMap map, @Nullable Box chosen, List<FormValue> values) {

    private static final String COMPONENTS = "components";
    private static final String LINKS = "links";

    /** @param component number of the selected component, or null */
    public static ClusterMapView of(ClusterMap map, List<FormValue> values, @Nullable Integer component) {
        return new ClusterMapView(map, numbered(map, component), values);
    }

    private static @Nullable Box numbered(ClusterMap map, @Nullable Integer number) {
        return map.boxes().stream()
                .filter(it -> number != null && it.number() == number)
                .findFirst()
                .orElse(null);
    }

    /** Whether the component does not exist yet. It is drawn faintly in the "as is" view and as a gap in the other. */
    public boolean missing(Box box) {
        return box.planned();
    }

    public boolean missing(Line line) {
        return line.planned() || ends(line).stream().anyMatch(Box::planned);
    }

    /** The selected component's answers, with the labels of its form. */
    public List<FormValue> about() {
        return chosen == null ? List.of() : row(COMPONENTS, chosen.number());
    }

    /**
     * A connection of the selected component.
     *
     * @param about its answers, with the labels of its form
     */
    public record Connection(Line line, Box other, boolean out, List<FormValue> about) {}

    public List<Connection> joints() {
        return chosen == null
                ? List.of()
                : map.lines().stream()
                        .filter(it -> it.joins(chosen))
                        .map(it ->
                                new Connection(it, otherEnd(it, chosen), it.from() == chosen.number(), aboutLink(it)))
                        .toList();
    }

    public long gaps() {
        return map.boxes().stream().filter(this::missing).count();
    }

    public long gapsBetween() {
        return map.lines().stream().filter(this::missing).count();
    }

    private Box otherEnd(Line line, Box box) {
        return ends(line).stream().filter(it -> !it.equals(box)).findFirst().orElse(box);
    }

    private List<Box> ends(Line line) {
        return map.boxes().stream().filter(line::joins).toList();
    }

    private List<FormValue> aboutLink(Line line) {
        return row(LINKS, line.number()).stream()
                .filter(it -> !it.path().endsWith(".from") && !it.path().endsWith(".to"))
                .toList();
    }

    private List<FormValue> row(String list, int number) {
        return values.stream()
                .flatMap(it -> Stream.concat(Stream.of(it), it.inside().stream()))
                .filter(it -> it.path().equals(list))
                .findFirst()
                .map(it -> it.rows().get(number - 1).stream()
                        .filter(cell -> !cell.empty())
                        .toList())
                .orElse(List.of());
    }
}
