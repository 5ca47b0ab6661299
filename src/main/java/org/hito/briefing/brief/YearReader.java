package org.hito.briefing.brief;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Line;
import org.hito.council.comparison.LabelledValues;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.hito.form.RenameMatcher;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.document.YearView;
import org.hito.operation.year.query.VisibleYears;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Extracts the facts for a council member's voting brief from an annual plan or report. The risks that it lists are the weak
 * sustainability factors and the unfinished actions of a report.
 */
@Component
class YearReader implements SubmissionReader {

    private static final Pattern YEAR_DOCUMENT = Pattern.compile("/years/(\\d{4})/");

    private final VisibleYears years;
    private final RoundAccess rounds;
    private final JsonMapper json;
    private final BriefTexts texts;
    private final RoundList roundList;

    YearReader(VisibleYears years, RoundAccess rounds, JsonMapper json, BriefTexts texts, RoundList roundList) {
        this.years = years;
        this.rounds = rounds;
        this.json = json;
        this.texts = texts;
        this.roundList = roundList;
    }

    @Override
    public ItemKind kind() {
        return ItemKind.YEAR;
    }

    @Override
    public Optional<Facts> read(Item item, UUID initiative) {
        return years.of(initiative).stream()
                .filter(operatingYear -> yearOf(item).equals(Optional.of(operatingYear.number())))
                .findFirst()
                .map(years::documents)
                .flatMap(all -> all.stream()
                        .filter(it -> item.id().equals(it.item()))
                        .findFirst()
                        .map(it -> facts(it, all)));
    }

    /** The year of a plan, an amendment or an annual report. Empty for other matters. */
    static Optional<Integer> yearOf(Item item) {
        return item.papers().stream()
                .flatMap(it -> YEAR_DOCUMENT.matcher(it.href()).results())
                .map(it -> Integer.valueOf(it.group(1)))
                .findFirst();
    }

    private Facts facts(YearDocument document, List<YearDocument> all) {
        YearView year = view(document);
        List<YearDocument> sameKind =
                all.stream().filter(it -> it.kind() == document.kind()).toList();
        Previous previous = sameKind.stream()
                .filter(it -> it.item() != null && it.number() < document.number())
                .filter(it -> roundList.isDecided(Objects.requireNonNull(it.item())))
                .max(Comparator.comparingInt(YearDocument::number))
                .map(it -> previous(Objects.requireNonNull(it.item()), view(it), year))
                .filter(it -> rounds.mayReadDocuments(it.item()))
                .orElse(null);
        List<Line> cost = cost(year)
                .map(it -> List.of(Line.of(texts.get("brief.plan-cost"), texts.pesos(it))))
                .orElse(List.of());
        return new Facts(
                cost,
                List.of(),
                SubmissionReader.outdated(year.steps()),
                risks(year, document.kind()),
                request -> sameKind.stream().anyMatch(it -> request.id().equals(it.request())),
                previous,
                List.of(document.kind() == YearDocument.Kind.REPORT ? progress(year) : costs(year)));
    }

    private Brief.Chart progress(YearView year) {
        List<Brief.Bar> bars = year.actions().stream()
                .sorted(Comparator.comparingInt(YearAction::progress))
                .map(it -> new Brief.Bar(it.name(), it.progress(), it.progress() + " %"))
                .toList();
        return new Brief.Chart(texts.get("brief.chart.progress"), bars, 100);
    }

    private Brief.Chart costs(YearView year) {
        List<Brief.Bar> bars = year.actions().stream()
                .flatMap(it -> Stream.ofNullable(it.money()).map(money -> texts.bar(it.name(), money, "COP")))
                .sorted(Comparator.comparingDouble(it -> -it.value()))
                .toList();
        return new Brief.Chart(texts.get("brief.chart.costs"), bars, 0);
    }

    private static Optional<BigDecimal> cost(YearView year) {
        return year.actions().stream()
                .flatMap(it -> Stream.ofNullable(it.money()))
                .reduce(BigDecimal::add);
    }

    private List<Line> risks(YearView year, YearDocument.Kind kind) {
        return Stream.concat(
                        year.factors().stream()
                                .filter(it -> it.rating().equals("POOR"))
                                .map(it -> Line.of(texts.get("operation.factor." + it.factor()), it.evidence())),
                        year.actions().stream()
                                .filter(it -> kind == YearDocument.Kind.REPORT && !it.done())
                                .map(it -> Line.of(texts.get("brief.unfinished", it.progress()), it.name())))
                .toList();
    }

    private Previous previous(UUID item, YearView earlier, YearView year) {
        Map<String, String> renamed = RenameMatcher.match(rows(earlier), rows(year));
        return Previous.of(item, values(earlier, renamed), values(year, Map.of()), List.of());
    }

    private static List<RenameMatcher.Row> rows(YearView year) {
        return year.actions().stream()
                .map(it -> new RenameMatcher.Row(
                        it.name(),
                        Set.of(
                                "deliverable=" + it.deliverable(),
                                "owner=" + it.owner(),
                                "dates=" + it.start() + it.end(),
                                "axis=" + it.axis(),
                                "money=" + it.money()),
                        Set.of()))
                .toList();
    }

    private List<String> cells(YearView year, YearAction action, UnaryOperator<String> laterName) {
        return List.of(
                texts.get("StrategicAxis." + action.axis()),
                action.deliverable(),
                action.owner(),
                texts.get("operation.from-to", texts.day(action.start()), texts.day(action.end())),
                texts.pesos(action.money()),
                texts.labelled("project.indicator", action.indicator()),
                texts.labelled("project.baseline", texts.number(action.baseline())),
                texts.labelled(
                        "brief.field.after",
                        year.awaited(action).stream()
                                .map(YearAction::name)
                                .map(laterName)
                                .collect(Collectors.joining("; "))),
                texts.labelled("operation.progress", action.progress() + " %"),
                Objects.toString(action.note(), ""));
    }

    /** @param renamed the later names of its actions */
    private LabelledValues values(YearView year, Map<String, String> renamed) {
        LabelledValues values = new LabelledValues();
        values.add(texts.get("project.objective"), year.goal());
        values.add(texts.get("operation.summary"), year.summary());
        values.add(texts.get("brief.plan-cost"), texts.pesos(cost(year).orElse(null)));
        UnaryOperator<String> later = name -> renamed.getOrDefault(name, name);
        year.actions()
                .forEach(it -> values.addRenamedRow(
                        texts.get("operation.action"), it.name(), later.apply(it.name()), cells(year, it, later)));
        year.quarters().forEach(it -> values.add(texts.get(it.textKey()), it.summary()));
        year.factors()
                .forEach(it -> values.addRow(
                        texts.get("operation.factors"),
                        texts.get("operation.factor." + it.factor()),
                        texts.get("operation.rating." + it.rating()),
                        it.evidence()));
        YearView.Evaluation evaluation = year.evaluation();
        if (evaluation != null) {
            values.add(texts.get("brief.field.achieved"), texts.get("operation.achieved." + evaluation.achieved()));
            values.add(texts.get("health.dimension.RESULTS"), evaluation.results());
            values.add(texts.get("project.report.lessons"), evaluation.lessons());
        }
        return values;
    }

    private YearView view(YearDocument document) {
        return json.readValue(document.content(), YearView.class);
    }
}
