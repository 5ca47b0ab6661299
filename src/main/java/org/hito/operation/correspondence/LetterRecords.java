package org.hito.operation.correspondence;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.page.InitiativeSection;
import org.hito.initiative.page.SectionPage;
import org.hito.operation.OperationAuditEvents;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Column;
import org.hito.platform.list.SortKey;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares the record type of an initiative's incoming and outgoing letters. */
@Component
class LetterRecords implements RecordDeclaration {

    static final RecordType<FiledLetter> TYPE = RecordType.simple("letter", "operation_letter", FiledLetter::initiative)
            .readableBy(ReadRule.TEAM)
            .page("/letters/{id}")
            .listedOn("/initiatives/{id}/letters")
            .titledBy("number")
            .searchable(Searchable.of("letter", "operation_letter it", "it.subject", "/letters/{it.id}")
                    .matching("it.number || ' ' || it.party || ' ' || it.subject")
                    .noting("it.number || ' · ' || it.party")
                    .dated("it.day"))
            .liveTable(LiveTable.of("letters", "operation_letter it", "/letters/{it.id}")
                    .where("NOT it.annulled")
                    .files("it.files")
                    .initiative("it.initiative")
                    .text("number", "it.number")
                    .text("subject", "it.subject")
                    .text("party", "it.party")
                    .code("direction", "it.direction", "LetterDirection", FiledLetter.LetterDirection.values())
                    .date("date", "it.day"))
            .events(
                    OperationAuditEvents.LETTER_FILED,
                    OperationAuditEvents.LETTER_CORRECTED,
                    OperationAuditEvents.LETTER_ANNULLED)
            .amendable("letter", OperationAuditEvents.LETTER_AMENDED, OperationAuditEvents.LETTER_REMOVED)
            .audited(FiledLetter.class)
            .recordedBy("person");

    /** The logged title is the number, which {@link LetterNumbers} does not give again after an annulment. */
    @Bean
    static Register<FiledLetter> letterRegister(Registers registers, TeamAccess team, LetterNumbers numbers) {
        return registers
                .of(TYPE, FiledLetter.class)
                .writableBy(row -> team.memberPermission(row.initiative()))
                .form("file-letter", OperationAuditEvents.LETTER_FILED)
                .checkedBy(numbers::duplicate)
                .with(it -> it.titledBy("it.number")
                        .lockedBy(numbers::lock)
                        .beforeSave(numbers::assign)
                        .adjustedBy(numbers::hintForCorrection))
                .addCommand("File an incoming or outgoing letter", "letters.file", "letters.filed")
                .pages("letters")
                .newestFirst(SortKey.date("day"), SortKey.text("number"))
                .column(
                        "subject",
                        it -> it.note(
                                letter -> letter.annulled() ? ListExport.text("entry.data.letterAnnulled") : null))
                .column("annulled", Column::exportOnly)
                .api("correspondence", "List or search the letters of an initiative, the newest first");
    }

    @Bean
    static SectionPage lettersSectionPage() {
        return SectionPage.of(InitiativeSection.GOVERNANCE, 75, "letters.title", "/letters")
                .when(SectionPage.Reader::seesWork)
                .rarelyUsed();
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
