package org.hito.council.minutes;

import java.time.Clock;
import java.util.UUID;
import org.hito.identity.FreshPassword;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Chair and secretary sign, each with the password typed at that moment. The second signature closes the minutes: they are printed
 * in both languages, and neither text nor paper changes after that. No connection is held while a password is checked.
 */
@Component
public class SignMinutes {

    private final MinutesTable table;
    private final MinutesAccess access;
    private final MinutesTrail trail;
    private final CloseMinutes close;
    private final FreshPassword password;
    private final TransactionTemplate transaction;
    private final CurrentActor currentActor;
    private final Clock clock;

    SignMinutes(
            MinutesTable table,
            MinutesAccess access,
            MinutesTrail trail,
            CloseMinutes close,
            FreshPassword password,
            TransactionTemplate transaction,
            CurrentActor currentActor,
            Clock clock) {
        this.table = table;
        this.access = access;
        this.trail = trail;
        this.close = close;
        this.password = password;
        this.transaction = transaction;
        this.currentActor = currentActor;
        this.clock = clock;
    }

    Permission permission(Minutes minutes, MinutesStanding standing) {
        return Permission.granted()
                .unless(standing.signs().isEmpty(), () -> new NotAllowed("problem.not-a-signer"))
                .unless(
                        minutes.status() != MinutesStatus.APPROVED,
                        () -> new StateMoved("problem.minutes-are." + minutes.status()))
                .unless(standing.awaited(minutes).isEmpty(), () -> StateMoved.slip("problem.minutes-signed-already"));
    }

    /** @param statement what the person declares with the signature */
    public void execute(UUID id, String typed, String statement) {
        Minutes minutes = access.visible(id);
        permission(minutes, access.standing(minutes)).require();
        if (!password.isOfActing(typed)) {
            transaction.executeWithoutResult(status -> trail.wrongPassword(minutes));
            throw password.wrong();
        }
        transaction.executeWithoutResult(status -> sign(id, statement));
    }

    private void sign(UUID id, String statement) {
        Minutes minutes = access.lock(id);
        MinutesStanding standing = access.standing(minutes);
        permission(minutes, standing).require();
        SignsAs as = standing.awaited(minutes).orElseThrow();
        Minutes.Signature signature = new Minutes.Signature(as, currentActor.person(), statement, clock.instant());
        table.sign(id, signature);
        trail.signed(minutes, signature);
        if (minutes.signatures().size() + 1 == SignsAs.values().length) {
            close.execute(id);
        }
    }
}
