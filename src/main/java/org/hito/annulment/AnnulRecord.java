package org.hito.annulment;

import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.SentGrounds;
import org.hito.platform.Permission;

/** Annuls a record that was entered by mistake. Its page explains the effect, and so is its own confirmation. */
@CommandRoute(
        name = "annul-record",
        summary = "Annul a record that was entered by mistake, with reasons",
        page = "/records/{type}/{id}/annul",
        customPage = true)
public class AnnulRecord implements InputCommand<AnyRecord, SentGrounds, Annulment> {

    private final AnyRecords records;
    private final Annulments annulments;

    AnnulRecord(AnyRecords records, Annulments annulments) {
        this.records = records;
        this.annulments = annulments;
    }

    @Override
    public Permission permission(AnyRecord record) {
        return records.permission(record);
    }

    @Override
    public Annulment execute(AnyRecord subject, SentGrounds input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        subject.annul(grounds);
        return annulments.find(subject.type(), subject.id()).orElseThrow();
    }
}
