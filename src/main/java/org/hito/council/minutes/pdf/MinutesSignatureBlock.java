package org.hito.council.minutes.pdf;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesText.Fact;
import org.hito.council.minutes.SignsAs;
import org.hito.council.minutes.text.MinutesFormatter;
import org.jspecify.annotations.Nullable;

/**
 * The block below the text of minutes, in one language: status, signatures and hashes.
 *
 * @param standing the status, as a sentence
 * @param signatures one per signer, given or awaited
 * @param proofs hashes and numbers with which anyone can check that nothing was changed
 */
public record MinutesSignatureBlock(String standing, List<Signed> signatures, List<Fact> proofs) {

    public MinutesSignatureBlock {
        signatures = List.copyOf(signatures);
        proofs = List.copyOf(proofs);
    }

    /**
     * @param as Chair or Secretary
     * @param note the signer's statement and its time, or that the signature is awaited
     */
    public record Signed(String as, String name, String note, boolean given) {}

    /** @param ahead the body approves them at its next session */
    static MinutesSignatureBlock of(
            Minutes minutes,
            boolean ahead,
            @Nullable String entryHash,
            @Nullable String checkpoint,
            MinutesFormatter formatter) {
        List<Fact> proofs = new ArrayList<>();
        proofs.add(new Fact(formatter.message("proof.digest"), minutes.digest()));
        proofs.add(new Fact(
                formatter.message("proof.entry"), entryHash == null ? formatter.message("proof.none") : entryHash));
        proofs.add(new Fact(
                formatter.message("proof.checkpoint"),
                checkpoint == null ? formatter.message("proof.later") : checkpoint));
        return new MinutesSignatureBlock(
                statusLine(minutes, ahead, formatter),
                List.of(signed(minutes, SignsAs.CHAIR, formatter), signed(minutes, SignsAs.SECRETARY, formatter)),
                proofs);
    }

    private static String statusLine(Minutes minutes, boolean ahead, MinutesFormatter formatter) {
        Minutes.Approval approval = minutes.approval();
        if (approval == null) {
            return formatter.message(ahead ? "standing.ahead" : "standing.draft");
        }
        String approved = approval.round() == null
                ? formatter.message("standing.approved", formatter.name(approval.by()), formatter.moment(approval.at()))
                : formatter.message("standing.carried", formatter.moment(approval.at()));
        boolean signed = minutes.signatures().size() == SignsAs.values().length;
        return approved + " "
                + (signed
                        ? formatter.message("standing.signed")
                        : formatter.message("standing.unsigned", missing(minutes, formatter)));
    }

    private static String missing(Minutes minutes, MinutesFormatter formatter) {
        return Stream.of(SignsAs.values())
                .map(as -> signed(minutes, as, formatter))
                .filter(it -> !it.given())
                .map(Signed::name)
                .collect(Collectors.joining(", "));
    }

    private static Signed signed(Minutes minutes, SignsAs as, MinutesFormatter formatter) {
        return minutes.signature(as)
                .map(it -> new Signed(
                        office(minutes, as, it.person(), formatter),
                        formatter.name(it.person()),
                        formatter.message("signed", MinutesFormatter.line(it.statement()), formatter.moment(it.at()))
                                + " "
                                + formatter
                                        .texts()
                                        .getMessage(
                                                "identity.check.passed."
                                                        + it.identity().method(),
                                                new Object[] {it.identity().provider()},
                                                formatter.locale()),
                        true))
                .orElseGet(() -> new Signed(
                        office(minutes, as, as == SignsAs.CHAIR ? minutes.chair() : minutes.secretary(), formatter),
                        formatter.name(as == SignsAs.CHAIR ? minutes.chair() : minutes.secretary()),
                        formatter.message("unsigned"),
                        false));
    }

    /** The signature repeats what the text says about an acting officer. */
    private static String office(Minutes minutes, SignsAs as, UUID person, MinutesFormatter formatter) {
        String acting = formatter.message("acting", formatter.name(person));
        boolean acted = minutes.in(formatter.locale().getLanguage()).parts().stream()
                .flatMap(it -> it.facts().stream())
                .anyMatch(it -> it.value().contains(acting));
        return acted ? formatter.message("acting.office", formatter.constant(as)) : formatter.constant(as);
    }
}
