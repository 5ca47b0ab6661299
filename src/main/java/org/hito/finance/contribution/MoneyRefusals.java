package org.hito.finance.contribution;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.form.FormInvalid;
import org.hito.platform.AfterRequest;
import org.hito.platform.ProblemException;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Tells in the history of what the money is for that a movement was refused, how much it was and why: whoever asks where money
 * went finds there also where it did not go. Written once the refused transaction has ended.
 */
@Component
public class MoneyRefusals {

    private static final String TO_A_FIRM = "NO_MONEY_TO_FIRMS";
    private static final int LONGEST = 500;

    private final TransactionTemplate transaction;
    private final Trail trail;

    MoneyRefusals(PlatformTransactionManager transactions, Trail trail) {
        this.transaction = new TransactionTemplate(transactions);
        this.trail = trail;
    }

    /**
     * Does it in a transaction.
     *
     * @param sent the form, with its amount, to whom and for what
     * @param refused the entry that tells of it, without these and the reason
     */
    public <T> T telling(Supplier<T> movement, JsonNode sent, Supplier<TrailEntry> refused) {
        JsonNode amount = sent.path("amount");
        try {
            return Objects.requireNonNull(transaction.execute(status -> movement.get()));
        } catch (ProblemException refusal) {
            Optional<String> why = why(refusal).filter(it -> amount.isNumber());
            // pages have a transaction of their own around it, which takes back whatever is written in it
            why.ifPresent(
                    it -> AfterRequest.then(() -> transaction.executeWithoutResult(status -> trail.record(refused.get()
                            .with("amount", amount.decimalValue())
                            .with("payee", words(sent.path("payee")))
                            .with("concept", words(sent.path("concept")))
                            .with("refusal", it)
                            .with("left", refusal.members().get("left"))))));
            throw refusal;
        }
    }

    /** Whatever else was wrong with the form, an entry takes no more than the form does. */
    private static @Nullable String words(JsonNode typed) {
        String words = typed.isString() ? typed.stringValue().strip() : "";
        return words.isEmpty() || words.length() > LONGEST ? null : words;
    }

    /** A rule of the money or where it stands; whoever mistyped or was never allowed to was refused no money. */
    private static Optional<String> why(ProblemException refusal) {
        if (refusal instanceof FormInvalid invalid) {
            return invalid.fieldErrors().stream()
                            .anyMatch(it -> "no-money-to-firms".equals(it.args().get("kind")))
                    ? Optional.of(TO_A_FIRM)
                    : Optional.empty();
        }
        return refusal.refuses() && refusal.status() == HttpStatus.CONFLICT
                ? Optional.of(refusal.type().replace('-', '_').toUpperCase(Locale.ROOT))
                : Optional.empty();
    }
}
