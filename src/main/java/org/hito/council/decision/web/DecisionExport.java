package org.hito.council.decision.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionFilter;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.rule.Vote;
import org.hito.platform.download.Csv;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.BadInput;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Exports the decisions that the user may see as CSV or PDF, with the page's filter. Each export is recorded in the audit
 * log.
 */
@Component
class DecisionExport {

    private static final List<String> FORMATS = List.of("csv", "pdf");

    private static final List<String> COLUMNS = List.of(
            "decided_at",
            "outcome",
            "title",
            "body",
            "reference",
            "initiative",
            "phase",
            "submission",
            "round",
            "way",
            "seats",
            "recused",
            "approve",
            "approve_with_conditions",
            "return",
            "reject",
            "abstain",
            "conditions",
            "conditions_pending",
            "supersedes",
            "superseded_by",
            "review",
            "id",
            "chosen");

    /** Columns repeated as text in the user's language, after the machine-readable ones. */
    private static final List<String> IN_WORDS = List.of("date", "outcome", "phase", "way");

    private final DecisionRegister register;
    private final DecisionViews views;
    private final DecisionRegisterPdf decisionRegisterPdf;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;

    DecisionExport(
            DecisionRegister register,
            DecisionViews views,
            DecisionRegisterPdf decisionRegisterPdf,
            DateFormatter dateFormatter,
            MessageSource texts) {
        this.register = register;
        this.views = views;
        this.decisionRegisterPdf = decisionRegisterPdf;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
    }

    void write(String format, DecisionQuery query, HttpServletResponse response) throws IOException {
        DecisionFilter filter = query.filter();
        if (!FORMATS.contains(format)) {
            throw new BadInput("problem.bad-choice", "format", String.join(", ", FORMATS));
        }
        // A busy server may refuse the PDF, which is then no export.
        byte[] pdf = format.equals("pdf") ? decisionRegisterPdf.print(filter) : null;
        register.recordExport(format, query.parameters());
        response.setHeader("Content-Disposition", "attachment; filename=\"decisions." + format + "\"");
        if (pdf != null) {
            response.setContentType("application/pdf");
            response.getOutputStream().write(pdf);
        } else {
            response.setContentType("text/csv");
            response.setCharacterEncoding(StandardCharsets.UTF_8);
            csv(filter, response.getWriter());
        }
    }

    private void csv(DecisionFilter filter, PrintWriter out) {
        out.write('\ufeff');
        List<String> header = new ArrayList<>(COLUMNS);
        IN_WORDS.forEach(it -> header.add(message("council.decisions.column." + it)));
        // last, so that the other columns keep their positions
        header.addAll(List.of("integrity_warning", "recorded_by_others", "disputed_votes", "depends_on_disputed"));
        out.write(Csv.downloadLine(header.toArray()));
        PageOf.all(after -> register.page(filter, after, PageLimit.MAX).with(views::of))
                .forEach(it -> out.write(line(it)));
    }

    private String line(DecisionView it) {
        Decision.About about = it.initiative();
        DecisionView.ReviewView review = it.review();
        DisputeView dispute = it.dispute();
        return Csv.downloadLine(
                it.decidedAt(),
                it.outcome(),
                it.title(),
                it.body().name(),
                about == null ? null : about.reference(),
                about == null ? null : about.name(),
                it.phase(),
                it.submission(),
                it.number(),
                it.inSession() ? "SESSION" : "WRITING",
                it.seats(),
                it.recused(),
                it.votes().get(Vote.APPROVE),
                it.votes().get(Vote.APPROVE_WITH_CONDITIONS),
                it.votes().get(Vote.RETURN),
                it.votes().get(Vote.REJECT),
                it.votes().get(Vote.ABSTAIN),
                it.conditions(),
                it.pending(),
                round(it.supersedes()),
                round(it.supersededBy()),
                review == null ? null : review.date(),
                it.id(),
                it.chosen() == null ? null : String.join("; ", it.chosen()),
                dateFormatter.day(it.decidedAt().toInstant()),
                message("status." + it.outcome()),
                it.phase() == null ? null : message("Phase." + it.phase()),
                message(it.inSession() ? "council.decision.in-session" : "council.decision.in-writing"),
                it.integrityWarning(),
                it.recordedByOthers(),
                dispute == null ? 0 : dispute.votes(),
                dispute == null ? null : dispute.dependence());
    }

    private String message(String key) {
        return texts.getMessage(key, null, LocaleContextHolder.getLocale());
    }

    private static @Nullable Object round(Decision.@Nullable Link link) {
        return link == null ? null : link.round();
    }
}
