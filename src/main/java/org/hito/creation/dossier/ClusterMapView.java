package org.hito.creation.dossier;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.creation.dossier.ClusterMap.Box;
import org.hito.creation.dossier.ClusterMap.Line;
import org.hito.form.FormValue;
import org.jspecify.annotations.Nullable;

/**
 * The view model of the interactive cluster map, a diagram of a cluster's components and their connections. It shows
 * the current or the desired state, in full or focused on one component. Positions are the same in all views, so that
 * differences stand out.
 *
 * @param chosen the selected component, or null
 * @param section the dossier step that it comes from
 */
public record ClusterMapView(ClusterMap map, View view, @Nullable Box chosen, DossierView.Section section) {

    /** The form of the step that draws the map. */
    static final String FORM = "map-cluster";

    private static final String COMPONENTS = "components";
    private static final String LINKS = "links";

    /** Which state of the cluster is shown. */
    public enum View {
        AS_IS,
        SHOULD_BE
    }

    /** The map in a dossier, if it has been drawn. */
    static Optional<ClusterMapView> of(DossierView dossier, View view, @Nullable Integer component) {
        return dossier.sections().stream()
                .filter(it -> it.form().equals(FORM))
                .findFirst()
                .flatMap(section -> Optional.ofNullable(section.picture())
                        .map(DossierView.Picture::map)
                        .map(map -> new ClusterMapView(map, view, numbered(map, component), section)));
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

    public boolean faded(Box box) {
        return chosen != null
                && !box.equals(chosen)
                && map.lines().stream().noneMatch(it -> it.joins(chosen) && it.joins(box));
    }

    public boolean faded(Line line) {
        return chosen != null && !line.joins(chosen);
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

    /** The components and connections as tables, and the conclusions drawn from them. */
    public List<FormValue> values() {
        return section.values();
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
        return section.values().stream()
                .flatMap(it -> Stream.concat(Stream.of(it), it.inside().stream()))
                .filter(it -> it.path().equals(list))
                .findFirst()
                .map(it -> it.rows().get(number - 1).stream()
                        .filter(cell -> !cell.empty())
                        .toList())
                .orElse(List.of());
    }
}
