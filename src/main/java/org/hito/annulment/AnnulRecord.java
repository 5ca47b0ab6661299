package org.hito.annulment;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.ReasonRequest;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;

/**
 * Annuls a record that was entered by mistake. Its page already explains the effect, so there is no separate confirmation
 * step.
 */
@CommandRoute(
        name = "annul-record",
        summary = "Annul a record that was entered by mistake, with reasons",
        page = "/records/{type}/{id}/annul",
        customPage = true)
public class AnnulRecord implements InputCommand<AnnullableRecord, ReasonRequest, AnnulmentResult> {

    private final AnnullableRecordLoader records;
    private final Annulments annulments;
    private final CurrentUser currentUser;
    private final Clock clock;

    AnnulRecord(AnnullableRecordLoader records, Annulments annulments, CurrentUser currentUser, Clock clock) {
        this.records = records;
        this.annulments = annulments;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    @Override
    public Permission permission(AnnullableRecord record) {
        return records.permission(record);
    }

    @Override
    public AnnulmentResult execute(AnnullableRecord subject, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        Optional<UUID> item = subject.askCouncil(grounds);
        if (item.isPresent()) {
            return new AnnulmentResult(
                    subject.type(),
                    subject.id(),
                    null,
                    subject.title(),
                    grounds,
                    null,
                    currentUser.person(),
                    clock.instant(),
                    item.get(),
                    null);
        }
        subject.annul(grounds);
        return AnnulmentResult.of(
                annulments.find(subject.type(), subject.id()).orElseThrow(), subject.apply(Annullable::kept));
    }
}
