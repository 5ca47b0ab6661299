package org.hito.operation.year.query;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.audit.record.SearchScope;
import org.hito.initiative.TeamAccess;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.document.YearDocuments;
import org.hito.operation.year.document.YearView;
import org.hito.workflow.task.answer.AnswerPassages;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Lets the search find an operating year's plan and reports, as they stand and as they were submitted. */
@Component
class YearPassages implements PassageSource.Declaration {

    private static final String YEARS =
            """
            SELECT y.id AS record, y.year AS part, y.initiative, y.begun_at AS at, y.xmin || %s AS version
            FROM operation_year y WHERE y.initiative = :owner
            """.formatted(PassageSource.versionOf(AnswerPassages.rowsOf("y.id"), "operation_action WHERE year = y.id"));
    private static final String DOCUMENTS = """
            SELECT y.id AS record, d.number AS part, y.initiative, d.at, d.xmin AS version
            FROM operation_year y JOIN operation_paper d ON d.year = y.id WHERE y.initiative = :owner
            """;

    private final OperatingYearRepository years;
    private final VisibleYears visible;
    private final ReadYear read;
    private final YearDocuments documents;
    private final TeamAccess team;
    private final JsonMapper json;
    private final MessageSource messages;

    YearPassages(
            OperatingYearRepository years,
            VisibleYears visible,
            ReadYear read,
            YearDocuments documents,
            TeamAccess team,
            JsonMapper json,
            MessageSource messages) {
        this.years = years;
        this.visible = visible;
        this.read = read;
        this.documents = documents;
        this.team = team;
        this.json = json;
        this.messages = messages;
    }

    @Override
    public List<PassageSource> passageSources() {
        Function<SearchScope, String> readers = it -> it.sees("s.initiative");
        return List.of(
                new PassageSource(
                        "year",
                        Kind.ANSWER,
                        YEARS,
                        readers,
                        it -> passages(read.written(years.get(it.record()), true)),
                        this::year),
                new PassageSource("year-document", Kind.SUBMITTED, DOCUMENTS, readers, this::stored, this::document));
    }

    private Optional<Text> year(Ref ref) {
        OperatingYear year = visible.of(ref.requireInitiative(), ref.part());
        YearView view = read.written(year, team.readsConfidential(year.initiative()));
        return Optional.of(new Text(
                year.id(),
                message("year", String.valueOf(year.number())),
                path(year),
                passages(view).toList()));
    }

    private Stream<Passage> stored(Ref ref) {
        return documents.of(ref.record()).stream()
                .filter(it -> it.number() == ref.part())
                .flatMap(it -> passages(json.readValue(it.content(), YearView.class)));
    }

    private Optional<Text> document(Ref ref) {
        OperatingYear year = years.get(ref.record());
        VisibleYears.FrozenDocument document = visible.document(year.initiative(), year.number(), ref.part());
        return Optional.of(new Text(
                year.id(),
                message("submission", visible.title(document), ref.part()),
                path(year) + "/papers/" + ref.part(),
                passages(document.year()).toList()));
    }

    private static String path(OperatingYear year) {
        return "/initiatives/" + year.initiative() + "/years/" + year.number();
    }

    private Stream<Passage> passages(YearView year) {
        return Stream.of(
                        row("goal", year.goal()),
                        year.actions().stream()
                                .flatMap(it -> row("action", it.name(), it.deliverable(), it.owner(), it.note())),
                        year.quarters().stream().flatMap(it -> row("progress", it.summary())),
                        year.factors().stream().flatMap(it -> row("factors", it.evidence())),
                        Stream.ofNullable(year.evaluation())
                                .flatMap(it -> Stream.concat(
                                        row("evaluation", it.results()), row("evaluation", it.lessons()))),
                        row("report", year.summary()),
                        Stream.ofNullable(year.end()).flatMap(it -> row("closure", it.farewell())),
                        AnswerPassages.of(year.steps()))
                .flatMap(Function.identity());
    }

    private Stream<Passage> row(String section, @Nullable String... cells) {
        return Passage.of(message("year." + section), "", cells);
    }

    private String message(String key, Object... arguments) {
        return messages.getMessage("search.place." + key, arguments, LocaleContextHolder.getLocale());
    }
}
