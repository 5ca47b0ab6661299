package org.hito.project.document.web;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.KnownDifferences;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.hito.platform.problem.StateConflict;
import org.hito.project.document.ProjectView;
import org.hito.project.document.ReadProject;
import org.hito.project.register.ExpectedResult;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectStatus;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Prints the PDF report of a closed project: actual and expected results, lessons, money and every gate decision. */
@Component
class ClosingReport {

    /** A result with its baseline, target and measured value, formatted for printing. */
    public record Line(
            String result, String indicator, String baseline, String target, String measured, String comment) {}

    /** A row of the report: a label and value, or a decision and its reason. */
    public record Fact(String name, String value, String note) {}

    private static final String CURRENCY = "COP";

    private final ReadProject read;
    private final FormEntries entries;
    private final PdfPrinter printer;
    private final Amounts amounts;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final KnownDifferences differences;
    private final ProjectAccess access;

    ClosingReport(
            ReadProject read,
            FormEntries entries,
            PdfPrinter printer,
            Amounts amounts,
            DateFormatter dateFormatter,
            MessageSource texts,
            KnownDifferences differences,
            ProjectAccess access) {
        this.differences = differences;
        this.read = read;
        this.entries = entries;
        this.printer = printer;
        this.amounts = amounts;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.access = access;
    }

    /** Returns the same bytes for the same project and language. Throws {@link StateConflict} if the project is not closed. */
    byte[] print(UUID id) {
        Project stored = access.atWork(id);
        ProjectView project = read.view(stored);
        if (project.status() != ProjectStatus.CLOSED) {
            throw new StateConflict("problem.project-not-closed");
        }
        Instant closed = Objects.requireNonNull(project.endedAt());
        Locale language = LocaleContextHolder.getLocale();
        Optional<FormEntry> resultsEntry =
                entries.newestAbout(id.toString(), stored.path().resultsForm());
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("language", language.getLanguage());
        values.put("project", project);
        values.put("warned", !differences.on("/projects/" + id).isEmpty());
        values.put("closed", message("project.report.closed", dateFormatter.day(closed), deciders(project)));
        values.put("lessons", text(resultsEntry, "lessons"));
        values.put("continuation", text(resultsEntry, "continuation"));
        values.put("results", project.results().stream().map(this::line).toList());
        values.put("money", money(project, read.addedLater(stored).spent()));
        values.put(
                "deliverables",
                project.deliverables().stream()
                        .map(it -> new Fact(
                                it.deliverable(),
                                message("Deliverable." + it.status()),
                                Objects.requireNonNullElse(it.deviation(), "")))
                        .toList());
        values.put("decisions", project.decisions().stream().map(this::decision).toList());
        UUID documentId = UUID.nameUUIDFromBytes((id + language.getLanguage()).getBytes(StandardCharsets.UTF_8));
        return printer.print(new PdfSheet("project/report-paper", values, language, documentId, closed));
    }

    private static String deciders(ProjectView project) {
        String people = project.decisions().stream()
                .flatMap(it -> Stream.ofNullable(it.by()))
                .distinct()
                .collect(Collectors.joining(", "));
        return people.isEmpty() ? project.director() : people;
    }

    private static String text(Optional<FormEntry> resultsEntry, String key) {
        return resultsEntry.map(it -> it.data().path(key).asString("")).orElse("");
    }

    private Line line(ExpectedResult it) {
        return new Line(
                it.result(),
                it.indicator(),
                amounts.of(it.baseline()),
                amounts.of(it.target()),
                it.measured() == null ? "" : amounts.of(it.measured()),
                Objects.requireNonNullElse(it.comment(), ""));
    }

    /** @param later the expenses that were recorded after the end, which the report leaves out */
    private List<Fact> money(ProjectView project, BigDecimal later) {
        return List.of(
                new Fact(
                        message("project.money.total"),
                        amounts.of(project.budget().total(), CURRENCY),
                        ""),
                new Fact(
                        message("project.money.released"),
                        amounts.of(project.budget().released(), CURRENCY),
                        ""),
                new Fact(
                        message("project.money.spent"),
                        amounts.of(project.budget().spent().subtract(later), CURRENCY),
                        ""));
    }

    private Fact decision(ProjectView.Decision it) {
        String by = it.by() == null ? message("project.by-council") : it.by();
        return new Fact(
                message("Gate." + it.gate()) + ": " + message(it.label()),
                dateFormatter.day(it.at()) + " · " + by,
                it.grounds());
    }

    private String message(String key, Object... values) {
        return Objects.requireNonNull(texts.getMessage(key, values, LocaleContextHolder.getLocale()));
    }
}
