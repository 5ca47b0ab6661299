package org.hito.council.minutes.signing;

import java.time.Clock;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAuditWriter;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.SignsAs;
import org.hito.identity.IdentityCheck;
import org.hito.identity.IdentityChecks;
import org.hito.identity.PasswordConfirmation;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.idempotency.Idempotency;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.core.annotation.Order;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The chair and the secretary each sign after proving their identity again, by password, passkey or provider.
 * The second signature closes the minutes: the PDFs are
 * produced in both languages, and nothing changes afterwards. No database connection is held while a password is
 * checked.
 */
@Order(2)
@CommandRoute(
        name = "sign-minutes",
        summary = "Sign approved minutes with your password",
        page = "/minutes/{id}/signatures",
        operation = "minutes_sign",
        optionalBody = true,
        may = "sign",
        customPage = true,
        transactional = false)
public class SignMinutes
        implements InputCommand<MinutesContext, MinutesSignatureRequest, None>, SubjectLoader<MinutesContext> {

    private static final int MAX_PASSWORD = 200;
    private static final int MAX_STATEMENT = 500;
    private static final Pattern NO_WORDS = Pattern.compile("(?i)true|false|on|\\P{L}+");

    private final MinutesTable table;
    private final MinutesAuditWriter auditLog;
    private final CloseMinutes close;
    private final PasswordConfirmation password;
    private final TransactionTemplate transaction;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final MinutesContext.Loader loader;
    private final IdentityChecks checks;
    private final MessageSource texts;

    SignMinutes(
            MinutesTable table,
            MinutesAuditWriter auditLog,
            CloseMinutes close,
            PasswordConfirmation password,
            TransactionTemplate transaction,
            CurrentUser currentUser,
            Clock clock,
            MinutesContext.Loader loader,
            IdentityChecks checks,
            MessageSource texts) {
        this.table = table;
        this.auditLog = auditLog;
        this.close = close;
        this.password = password;
        this.transaction = transaction;
        this.currentUser = currentUser;
        this.clock = clock;
        this.loader = loader;
        this.checks = checks;
        this.texts = texts;
    }

    /** Takes no lock here: {@link #execute} locks the minutes after it has checked the password. */
    @Override
    public MinutesContext find(Target target) {
        return loader.find(target);
    }

    @Override
    public String page(MinutesContext context) {
        return loader.page(context);
    }

    @Override
    public Permission permission(MinutesContext context) {
        return Permission.granted()
                .unless(context.standing().signs().isEmpty(), () -> new NotAllowed("problem.not-a-signer"));
    }

    @Override
    public Permission precondition(MinutesContext context) {
        return context.statusIs(MinutesStatus.APPROVED)
                .unless(
                        context.standing().unsignedRole(context.minutes()).isEmpty(),
                        () -> StateConflict.harmless("problem.minutes-signed-already"));
    }

    @Override
    public None execute(MinutesContext context, MinutesSignatureRequest input, InputCheck check) {
        Optional<IdentityCheck> passed = checks.passedFor(page(context));
        boolean byPassword = passed.isEmpty() && password.exists();
        String typed = byPassword ? check.verbatim("password", input.password(), MAX_PASSWORD) : "";
        String statement = inWords(check.text("statement", input.statement(), MAX_STATEMENT));
        check.validate();
        IdentityCheck identity = byPassword
                ? Idempotency.preparing(() -> checkPassword(context, typed))
                : passed.orElseThrow(() -> StateConflict.harmless("problem.identity-check-needed"));
        transaction.executeWithoutResult(status -> sign(loader.lock(context.target()), statement, identity));
        checks.consume();
        return None.NONE;
    }

    /** Some clients send the value of a checkbox. The minutes then print the standard statement. */
    private String inWords(String statement) {
        return NO_WORDS.matcher(statement).matches()
                ? texts.getMessage("council.minutes.sign.default", null, LocaleContextHolder.getLocale())
                : statement;
    }

    private IdentityCheck checkPassword(MinutesContext context, String typed) {
        if (!password.matchesCurrentUser(typed)) {
            transaction.executeWithoutResult(status -> auditLog.wrongPassword(context.minutes()));
            throw password.wrongPasswordError();
        }
        return IdentityCheck.PASSWORD;
    }

    private void sign(MinutesContext context, String statement, IdentityCheck identity) {
        permission(context).and(precondition(context)).require();
        Minutes minutes = context.minutes();
        UUID id = minutes.id();
        SignsAs as = context.standing().unsignedRole(minutes).orElseThrow();
        Minutes.Signature signature =
                new Minutes.Signature(as, currentUser.person(), statement, clock.instant(), identity);
        table.sign(id, signature);
        auditLog.signed(minutes, signature);
        if (minutes.signatures().size() + 1 == SignsAs.values().length) {
            close.execute(id);
        }
    }
}
