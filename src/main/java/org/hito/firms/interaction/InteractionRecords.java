package org.hito.firms.interaction;

import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.audit.record.PageContent;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.firms.FirmAuditEvents;
import org.hito.form.FieldError;
import org.hito.form.FormOption;
import org.hito.initiative.TeamAccess;
import org.hito.organisation.register.Organisations;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the record type (entity metadata) for the team's visits and calls to firms. */
@Component
class InteractionRecords implements RecordDeclaration {

    static final RecordType<Interaction> TYPE = RecordType.simple(
                    "interaction", "business_interaction", Interaction::initiative)
            .readableBy(ReadRule.TEAM)
            .listedOn("/initiatives/{id}/interactions")
            .page("/interactions/{id}")
            .titledBy("subject")
            .shownOn(PageContent.compared(
                    "/actors/{id}",
                    "SELECT 'initiative:' || initiative, id::text FROM business_interaction WHERE organisation = :id",
                    "interaction"))
            .searchable(Searchable.of("interaction", "business_interaction it", "it.subject", "/interactions/{it.id}")
                    .matching("it.subject || ' ' || it.notes")
                    .noting("(SELECT name FROM organisation_view WHERE id = it.organisation)")
                    .dated("it.day"))
            .liveTable("interactions")
            .events(FirmAuditEvents.INTERACTION_RECORDED)
            .amendable("interaction", FirmAuditEvents.INTERACTION_CORRECTED, FirmAuditEvents.INTERACTION_ANNULLED)
            .audited(Interaction.class)
            .recordedBy("person")
            .logged("firm", Interaction::firm);

    /** {@link RecordInteraction} adds the records. */
    @Bean
    static Register<Interaction> interactionRegister(
            Registers registers,
            TeamAccess team,
            ParticipantRegister participants,
            Organisations organisations,
            FollowUps followUps) {
        return registers
                .of(TYPE, Interaction.class)
                .selecting("(SELECT name FROM organisation_view WHERE id = it.organisation) AS firm")
                .selecting("(SELECT display_name FROM person_view WHERE id = it.person) AS person_name")
                .writableBy(row -> team.memberPermission(row.initiative()))
                .form("record-interaction", FirmAuditEvents.INTERACTION_RECORDED, "firm=organisation")
                .prefilledBy(row -> options(participants.of(row.initiative()), organisations.options()))
                .checkedBy((row, answers) -> checkFollowUp(answers))
                .with(hooks -> hooks.announcedBy((row, columns, grounds) -> followUps.moveWith(row, columns)))
                .listedOn("/actors/{it.organisation}")
                .addButton("interaction.record")
                .pages("interaction")
                .column("firm", it -> it.link(Interaction::firmPage))
                .column("notes", it -> it.exportOnly())
                .api("interaction", "List or search the visits and calls to firms, the newest first");
    }

    /** A team also visits institutions, and firms that have not joined. Its participants come first. */
    private static FormPrefill options(List<RegisteredParticipant> participants, List<FormOption> registered) {
        Map<String, FormOption> firms = new LinkedHashMap<>();
        Stream.concat(
                        participants.stream()
                                .map(it -> new FormOption(
                                        it.organisation().toString(), it.actor().name())),
                        registered.stream())
                .forEach(it -> firms.putIfAbsent(it.value(), it));
        return new FormPrefill(null, Map.of("firms", List.copyOf(firms.values())));
    }

    private static List<FieldError> checkFollowUp(Answers answers) {
        return answers.notBefore(
                RecordInteraction.FOLLOW_UP_DUE, answers.day("day").orElse(LocalDate.MIN));
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
