package org.hito.operation.correspondence;

import java.util.List;
import org.hito.audit.record.LiveTable;
import org.hito.audit.record.ReadRule;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.initiative.InitiativeLocks;
import org.hito.initiative.TeamAccess;
import org.hito.register.Register;
import org.hito.register.Registers;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Declares letters. */
@Component
class LetterRecords implements RecordDeclaration {

    static final String FILED = "operation.letter-filed";
    static final String CORRECTED = "operation.letter-corrected";
    static final String ANNULLED = "operation.letter-annulled";
    static final String TEXT = "it.number || ' ' || it.party || ' ' || it.subject";

    static final RecordType<FiledLetter> TYPE = RecordType.simple("letter", "operation_letter", FiledLetter::initiative)
            .readableBy(ReadRule.TEAM)
            .page("/letters/{id}")
            .listedOn("/initiatives/{id}/letters")
            .titledBy("number")
            .searchable(Searchable.of("letter", "operation_letter it", "it.subject", "/letters/{it.id}")
                    .matching(TEXT)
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
            .events(FILED, CORRECTED, ANNULLED)
            .amendable("letter", "operation.letter-amended", "operation.letter-removed")
            .identifiedBy("letter", FiledLetter::id)
            .audited("letterDirection", "direction", FiledLetter::direction)
            .audited("letterNumber", "number", FiledLetter::number)
            .audited("day", "day", FiledLetter::day)
            .audited("letterParty", "party", FiledLetter::party)
            .audited("letterSubject", "subject", FiledLetter::subject)
            .auditedFiles("documents", "files", FiledLetter::files)
            .audited("letterAnnulled", "annulled", FiledLetter::annulled)
            .recordedBy("person");

    /** The title is the number, which {@link LetterRegister} does not give again after an annulment. */
    @Bean
    static Register letterCorrections(
            Registers registers, TeamAccess team, LetterRegister numbers, InitiativeLocks locks) {
        return registers
                .of("letter")
                .titledBy("it.number")
                .shownOn("/letters/{it.id}")
                .listedOn("/initiatives/{it.initiative}/letters")
                .writableBy(row -> team.memberPermission(row.initiative()))
                .lockedBy(row -> locks.lock(row.initiative()))
                .form("file-letter", "direction", "number", "day", "party", "subject", "files")
                .checkedBy((row, answers) -> numbers.duplicateNumber(row.id(), row.initiative(), answers))
                .beforeSave((row, columns) -> {
                    if (!columns.hasNonNull("number")) {
                        columns.put("number", row.text("number"));
                    }
                });
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(TYPE);
    }
}
