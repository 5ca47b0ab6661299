package org.hito.council.minutes;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.minutes.MinutesText.Fact;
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
            MinutesFormatter words) {
        List<Fact> proofs = new ArrayList<>();
        proofs.add(new Fact(words.message("proof.digest"), minutes.digest()));
        proofs.add(new Fact(words.message("proof.entry"), entryHash == null ? words.message("proof.none") : entryHash));
        proofs.add(new Fact(
                words.message("proof.checkpoint"), checkpoint == null ? words.message("proof.later") : checkpoint));
        return new MinutesSignatureBlock(
                standing(minutes, ahead, words),
                List.of(signed(minutes, SignsAs.CHAIR, words), signed(minutes, SignsAs.SECRETARY, words)),
                proofs);
    }

    private static String standing(Minutes minutes, boolean ahead, MinutesFormatter words) {
        Minutes.Approval approval = minutes.approval();
        if (approval == null) {
            return words.message(ahead ? "standing.ahead" : "standing.draft");
        }
        String approved = approval.round() == null
                ? words.message("standing.approved", words.name(approval.by()), words.moment(approval.at()))
                : words.message("standing.carried", words.moment(approval.at()));
        boolean signed = minutes.signatures().size() == SignsAs.values().length;
        return approved + " "
                + (signed
                        ? words.message("standing.signed")
                        : words.message("standing.unsigned", missing(minutes, words)));
    }

    private static String missing(Minutes minutes, MinutesFormatter words) {
        return Stream.of(SignsAs.values())
                .map(as -> signed(minutes, as, words))
                .filter(it -> !it.given())
                .map(Signed::name)
                .collect(Collectors.joining(", "));
    }

    private static Signed signed(Minutes minutes, SignsAs as, MinutesFormatter words) {
        return minutes.signature(as)
                .map(it -> new Signed(
                        office(minutes, as, it.person(), words),
                        words.name(it.person()),
                        words.message("signed", MinutesFormatter.line(it.statement()), words.moment(it.at())) + " "
                                + words.texts()
                                        .getMessage(
                                                "identity.check.passed."
                                                        + it.identity().method(),
                                                new Object[] {it.identity().provider()},
                                                words.locale()),
                        true))
                .orElseGet(() -> new Signed(
                        office(minutes, as, as == SignsAs.CHAIR ? minutes.chair() : minutes.secretary(), words),
                        words.name(as == SignsAs.CHAIR ? minutes.chair() : minutes.secretary()),
                        words.message("unsigned"),
                        false));
    }

    /** The signature repeats what the text says about an acting officer. */
    private static String office(Minutes minutes, SignsAs as, UUID person, MinutesFormatter words) {
        String acting = words.message("acting", words.name(person));
        boolean acted = minutes.in(words.locale().getLanguage()).parts().stream()
                .flatMap(it -> it.facts().stream())
                .anyMatch(it -> it.value().contains(acting));
        return acted ? words.message("acting.office", words.constant(as)) : words.constant(as);
    }
}
