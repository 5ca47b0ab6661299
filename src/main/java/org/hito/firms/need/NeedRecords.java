package org.hito.firms.need;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.UNTOLD;
import static org.hito.audit.record.ReadRule.TEAM;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.ErasureTerms;
import org.hito.audit.record.AuditedRows;
import org.hito.audit.record.MergedOrganisationIds;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.service.QuestionSubjectWithdrawn;
import org.hito.initiative.TeamAccess;
import org.hito.register.Registers;
import org.hito.register.RowCorrections;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Declares the record type (entity metadata) for firms' needs, with the initiative's responses and their outcomes. */
@Component
class NeedRecords implements RecordDeclaration {

    private static final String NEED = "need";
    private static final String FIRM = "organisation";

    private static final List<String> SAID = List.of("area", "source", "day");
    private static final List<String> ANSWERED = List.of("kind", "about", "words", AUTHOR);

    private final AuditedRows rows;
    private final JdbcClient jdbc;
    private final Needs needs;

    NeedRecords(AuditedRows rows, JdbcClient jdbc, Needs needs) {
        this.rows = rows;
        this.jdbc = jdbc;
        this.needs = needs;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("need", "business_need")
                .searchable(Searchable.of("need", "business_need it", "it.what", "/needs/{it.id}")
                        .noting("(SELECT name FROM organisation WHERE id = it.organisation)"))
                .parts("business_answer", "business_outcome", "business_need_dismissal")
                .notCompared(
                        "rows of a phase form whose need was annulled or corrected",
                        "They only prevent a duplicate. The annulment or correction is compared.")
                .readableBy(TEAM)
                .events(
                        FirmAuditEvents.NEED_ANSWERED,
                        FirmAuditEvents.NEED_DROPPED,
                        FirmAuditEvents.NEED_NOT_ANSWERED,
                        FirmAuditEvents.NEED_RECORDED,
                        FirmAuditEvents.NEED_TOLD,
                        FirmAuditEvents.OUTCOME_TOLD)
                .amendable(NEED, FirmAuditEvents.NEED_CORRECTED, FirmAuditEvents.NEED_ANNULLED)
                .ownedBy("initiative")
                .referencesOrganisation("organisation")
                .page("/needs/{id}")
                .listedOn("/initiatives/{id}/needs")
                .titledByNameOf("organisation", "organisation")
                .linkedBy("need", 110, needs::get)
                .shownOn(PageContent.known(
                        "/needs/{id}",
                        "SELECT '/actors/' || organisation FROM business_need WHERE id = :id AND organisation IS NOT NULL",
                        "organisation"))
                .comparedBy(this::comparisons));
    }

    @Bean
    static RowCorrections needRegister(
            Registers registers,
            TeamAccess team,
            RecordNeed recording,
            DismissedNeeds dismissals,
            ApplicationEventPublisher events) {
        return registers
                .corrections(NEED)
                .titledBy("it.what")
                .shownOn("/needs/{it.id}")
                .listedOn("/initiatives/{it.initiative}/needs")
                .writableBy(row -> team.permission(row.initiative()))
                .form(RecordNeed.FORM, "firm=organisation", "what", "area", "source", "saidOn")
                .prefilledBy(row -> new FormPrefill(null, Map.of("firms", recording.firms(row.initiative()))))
                .beforeSave((row, columns) -> {
                    if (columns.has(FIRM) && !columns.path(FIRM).asString("").equals(row.text(FIRM))) {
                        events.publishEvent(new QuestionSubjectWithdrawn(row.id()));
                    }
                })
                .beforeAnnul(row -> events.publishEvent(new QuestionSubjectWithdrawn(row.id())))
                .clearing("business_question")
                .afterChange(dismissals::changed)
                .parts("business_answer", "business_outcome");
    }

    private List<Comparison> comparisons() {
        return List.of(
                new Comparison(
                        NEED,
                        Set.of(FirmAuditEvents.NEED_TOLD, FirmAuditEvents.NEED_RECORDED, FirmAuditEvents.NEED_DROPPED),
                        List.of(NEED),
                        List.of("what"),
                        Match.LAST,
                        of("SELECT id AS need, initiative, what FROM business_need"),
                        (event, what) -> event.equals(FirmAuditEvents.NEED_DROPPED)
                                ? null
                                : ErasureTerms.areMarkedIn(what) ? UNTOLD : what),
                new Comparison(
                                NEED,
                                Set.of(FirmAuditEvents.NEED_TOLD, FirmAuditEvents.NEED_RECORDED),
                                List.of(NEED),
                                List.of(FIRM),
                                Match.COPY,
                                of("SELECT id AS need, initiative, organisation FROM business_need"),
                                new MergedOrganisationIds(jdbc))
                        .since(FIRM),
                new Comparison(
                                NEED,
                                Set.of(FirmAuditEvents.NEED_TOLD, FirmAuditEvents.NEED_RECORDED),
                                List.of(NEED),
                                SAID,
                                Match.COPY,
                                of("SELECT id AS need, initiative, area, source, said_on AS day FROM business_need"))
                        .since(SAID.toArray(String[]::new)),
                new Comparison(
                                NEED,
                                Set.of(FirmAuditEvents.NEED_ANSWERED, FirmAuditEvents.NEED_NOT_ANSWERED),
                                List.of(NEED, "answer"),
                                ANSWERED,
                                Match.EACH,
                                of("""
                                        SELECT a.need, a.id AS answer, n.initiative, a.kind, coalesce(a.service, a.project, a.encounter) AS about, a.words,
                                          a.person AS actor
                                        FROM business_answer a JOIN business_need n ON n.id = a.need
                                        """),
                                Reading::unlessErased)
                        .since(ANSWERED.toArray(String[]::new))
                        .alwaysEntered(),
                new Comparison(
                        NEED,
                        Set.of(FirmAuditEvents.OUTCOME_TOLD),
                        List.of(NEED),
                        List.of("gained", "content"),
                        Match.EACH,
                        of("""
                                SELECT a.need, n.initiative, o.gained, o.content FROM business_outcome o JOIN business_answer a ON a.id = o.answer
                                  JOIN business_need n ON n.id = a.need ORDER BY o.at
                                """)));
    }

    private Rows of(String query) {
        return rows.of("/needs/{id}", NEED, query);
    }
}
