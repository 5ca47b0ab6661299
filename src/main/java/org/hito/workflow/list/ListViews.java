package org.hito.workflow.list;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.CarriedList;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormListView;
import org.hito.form.FormSchema;
import org.hito.form.FormView;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.form.RowRule;
import org.hito.workflow.prefill.EarlierAnswers;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Collects what a page shows with the lists of a form: where their rows come from, and what earlier forms offer. */
@Component
public class ListViews {

    private static final int MOST_OFFERS = 500;
    private static final int MOST_DETAILS = 2;

    private final EarlierAnswers earlierAnswers;
    private final ParticipantVerdicts verdicts;
    private final ListAdditions additions;

    ListViews(EarlierAnswers earlierAnswers, ParticipantVerdicts verdicts, ListAdditions additions) {
        this.earlierAnswers = earlierAnswers;
        this.verdicts = verdicts;
        this.additions = additions;
    }

    /**
     * @param data the answers that the page shows, with the ids of their rows
     * @param formTitle returns a form's title in the user's language, given its id
     */
    public FormView addTo(
            FormView view,
            FormSchema schema,
            ObjectNode data,
            @Nullable UUID initiative,
            UnaryOperator<String> formTitle) {
        EarlierAnswers.Reader earlier = initiative == null ? null : earlierAnswers.of(initiative, schema, formTitle);
        Map<String, FormListView> lists = new HashMap<>();
        for (FormField list : schema.lists()) {
            JsonNode rows = list.valueIn(data);
            Optional<CarriedList> carriedList = CarriedList.of(list);
            Carried carried = earlier == null || carriedList.isEmpty() || !list.hasOwnRows()
                    ? Carried.NONE
                    : carried(carriedList.get(), RowIds.rows(rows), earlier);
            lists.put(
                    list.path(),
                    new FormListView(
                            initiative != null && list.listsParticipants()
                                    ? verdicts.of(initiative, list, rows)
                                    : Map.of(),
                            carried.origins(),
                            carried.offers(),
                            carriedList
                                    .filter(it -> it.mode() == CarriedList.Mode.ALL)
                                    .isPresent(),
                            additions.report(list),
                            additions.pasted(list),
                            importPath(list, rows, initiative)));
        }
        return view.withLists(lists, earlier == null ? Map.of() : suggestions(schema, data, earlier));
    }

    private @Nullable String importPath(FormField list, JsonNode rows, @Nullable UUID initiative) {
        FormListView.Report report = additions.report(list);
        boolean full = rows.size() >= RowRule.MAX_ROWS || (report != null && report.full());
        return full && initiative != null && RowNames.namesOrganisations(list) && verdicts.mayImport(initiative)
                ? "/actors/imports?initiative=" + initiative
                : null;
    }

    /** The sources of the rows that a list has, by row index, and the rows of those sources that it lacks. */
    private record Carried(Map<Integer, String> origins, List<FormListView.Offers> offers) {

        static final Carried NONE = new Carried(Map.of(), List.of());
    }

    private static Carried carried(CarriedList list, List<ObjectNode> own, EarlierAnswers.Reader earlier) {
        List<CarriedList.Row> carried = earlier.rows(list);
        Map<Integer, Integer> matches = list.match(own, carried);
        Map<String, String> titles = new HashMap<>();
        carried.forEach(it -> titles.computeIfAbsent(it.source(), earlier::title));
        Map<Integer, String> origins = new HashMap<>();
        matches.forEach((row, source) ->
                origins.put(row, titles.getOrDefault(carried.get(source).source(), "")));

        Set<Integer> taken = Set.copyOf(matches.values());
        List<FormListView.Offers> offers = IntStream.range(0, carried.size())
                .filter(it -> !taken.contains(it) && !earlier.isOutdated(carried.get(it)))
                .mapToObj(carried::get)
                .collect(Collectors.groupingBy(
                        it -> List.of(it.source(), it.drafted()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(rows -> new FormListView.Offers(
                        titles.getOrDefault(rows.get(0).source(), ""),
                        rows.get(0).drafted(),
                        list.isInitial(rows.get(0), carried),
                        rows.stream()
                                .limit(MOST_OFFERS)
                                .map(it -> offer(list, it.values()))
                                .toList(),
                        Math.max(0, rows.size() - MOST_OFFERS)))
                .toList();
        return new Carried(origins, offers);
    }

    private static FormListView.Offer offer(CarriedList list, ObjectNode row) {
        String nameKey = list.name().map(FormField::key).orElse("");
        List<String> details = list.fields().stream()
                .filter(it -> !it.key().equals(nameKey))
                .map(it -> it.type().isText()
                        ? row.path(it.key()).asString("")
                        : it.labelOf(row.path(it.key()).stringValue("")))
                .filter(it -> !it.isBlank())
                .limit(MOST_DETAILS)
                .toList();
        return new FormListView.Offer(RowIds.of(row), row.path(nameKey).asString(""), String.join(" · ", details));
    }

    /** A field that names its own form offers what the page has now. */
    private static Map<String, List<String>> suggestions(
            FormSchema schema, ObjectNode data, EarlierAnswers.Reader earlier) {
        Map<String, List<String>> byPath = new HashMap<>();
        schema.allFields()
                .filter(it ->
                        it.type() == FieldType.TEXTFIELD && it.properties().containsKey(FormField.OFFERS))
                .forEach(field -> byPath.put(
                        field.path(),
                        Stream.of(field.properties()
                                        .getOrDefault(FormField.OFFERS, "")
                                        .split(","))
                                .map(String::strip)
                                .flatMap(from -> EarlierAnswers.form(from).equals(schema.id())
                                        ? earlier.texts(data, from)
                                        : earlier.texts(from).stream())
                                .filter(it -> !it.isEmpty())
                                .distinct()
                                .limit(MOST_OFFERS)
                                .toList()));
        return byPath;
    }
}
