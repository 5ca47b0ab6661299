package org.hito.council.minutes.pdf;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.record.KnownDifferences;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesCopies;
import org.hito.council.minutes.MinutesOnAgenda;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.SignedMinutesVerifier;
import org.hito.council.minutes.text.MinutesFormatter;
import org.hito.council.minutes.text.SessionMinutes;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.print.PdfPrinter;
import org.hito.platform.print.PdfSheet;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Produces the PDF of minutes. Drafts are printed from their current text; signed minutes use the PDF stored at the second
 * signature.
 */
@Component
public class MinutesPdf {

    private final MinutesTable table;
    private final SignedMinutesVerifier signed;
    private final MinutesProofs proofs;
    private final MinutesOnAgenda minutesOnAgenda;
    private final PdfPrinter printer;
    private final People people;
    private final MessageSource texts;
    private final CommunityCalendar calendar;
    private final KnownDifferences differences;
    private final MinutesCopies copies;
    private final MinutesAccess access;

    MinutesPdf(
            MinutesTable table,
            SignedMinutesVerifier signed,
            MinutesProofs proofs,
            MinutesOnAgenda minutesOnAgenda,
            PdfPrinter printer,
            People people,
            MessageSource texts,
            CommunityCalendar calendar,
            KnownDifferences differences,
            MinutesCopies copies,
            MinutesAccess access) {
        this.access = access;
        this.differences = differences;
        this.table = table;
        this.signed = signed;
        this.proofs = proofs;
        this.minutesOnAgenda = minutesOnAgenda;
        this.printer = printer;
        this.people = people;
        this.texts = texts;
        this.calendar = calendar;
        this.copies = copies;
    }

    /** Returns the PDF; the caller checks access. Throws {@link MinutesChanged} if the stored PDF differs from the signed one. */
    public byte[] of(Minutes minutes, String language) {
        Optional<byte[]> pdfBytes = table.pdf(minutes.id(), language);
        if (pdfBytes.isPresent() && !signed.intact(minutes, language, pdfBytes.get())) {
            throw new MinutesChanged(minutes);
        }
        return pdfBytes.orElseGet(() -> print(minutes, null, language, differs(minutes)));
    }

    /** The file as the current user may read it. */
    public MinutesFile file(Minutes minutes, String language) {
        return file(minutes, language, people.current().id());
    }

    /** The file of {@link #of} or, for a reader with a conflict of interest in a point, an extract. */
    public MinutesFile file(Minutes minutes, String language, UUID reader) {
        Set<Integer> hidden = access.hiddenPoints(minutes, reader);
        if (hidden.isEmpty()) {
            return MinutesFile.of(minutes.in(language), of(minutes, language));
        }
        MinutesFormatter formatter = wording(language);
        return excerpt(
                minutes,
                copies.text(minutes, language, hidden),
                signatureBlock(minutes, formatter.locale()),
                List.of(formatter.message("extract.of-recused")),
                language);
    }

    /** The voting log. It is printed from the text of the minutes, so their digest covers it. */
    public MinutesFile annex(Minutes minutes, String language) {
        return annex(minutes, minutes.in(language), language);
    }

    /** The voting log as the current user may read it. */
    public MinutesFile readableAnnex(Minutes minutes, String language) {
        return annex(minutes, copies.text(minutes, language), language);
    }

    private MinutesFile annex(Minutes minutes, MinutesText text, String language) {
        if (text.annex().isEmpty()) {
            throw new NotFound("problem.minutes-without-annex");
        }
        MinutesFormatter formatter = wording(language);
        return excerpt(
                minutes,
                new MinutesText(formatter.message("annex.title", text.title()), text.body(), text.annex()),
                signatureBlock(minutes, formatter.locale()),
                List.of(),
                language);
    }

    /** @param correctedBy the numbers of the signed additional minutes */
    MinutesFile extract(
            Minutes minutes, List<Part> parts, String initiative, List<Integer> correctedBy, String language) {
        MinutesText text = minutes.in(language);
        MinutesFormatter formatter = wording(language);
        MinutesSignatureBlock closing = signatureBlock(minutes, formatter.locale());
        List<String> notes = new ArrayList<>();
        notes.add(formatter.message(
                "extract.note",
                initiative,
                formatter.list(closing.signatures().stream()
                        .map(it -> formatter.message("seat", it.name(), it.as()))
                        .toList())));
        correctedBy.forEach(it -> notes.add(formatter.message("extract.corrected", SessionMinutes.number(it))));
        return excerpt(
                minutes,
                new MinutesText(formatter.message("extract.title", text.title()), text.body(), parts),
                closing,
                notes,
                language);
    }

    /** Only the minutes themselves have signature lines. */
    private MinutesFile excerpt(
            Minutes minutes, MinutesText text, MinutesSignatureBlock closing, List<String> notes, String language) {
        return MinutesFile.of(
                text,
                print(
                        minutes,
                        text,
                        new MinutesSignatureBlock(closing.standing(), List.of(), closing.proofs()),
                        notes,
                        language,
                        differs(minutes)));
    }

    private MinutesFormatter wording(String language) {
        return new MinutesFormatter(texts, Locale.forLanguageTag(language), calendar, Map.of());
    }

    private boolean differs(Minutes minutes) {
        return !differences.on("/minutes/" + minutes.id()).isEmpty();
    }

    /** Returns the PDF without the integrity check, for a proof, whose reader compares it with the audit log. */
    public byte[] unverified(Minutes minutes, String language) {
        return table.pdf(minutes.id(), language).orElseGet(() -> print(minutes, null, language));
    }

    /** Returns the hash of the audit entry that contains the digest of the text. */
    public @Nullable String entryHash(Minutes minutes) {
        return proofs.entryHash(minutes);
    }

    /** Creates a new checkpoint, so that it covers the audit entries of these minutes. */
    public String checkpoint(Minutes minutes) {
        return proofs.checkpoint(minutes);
    }

    public byte[] print(Minutes minutes, @Nullable String checkpoint, String language) {
        return print(minutes, checkpoint, language, false);
    }

    private byte[] print(Minutes minutes, @Nullable String checkpoint, String language, boolean warned) {
        return print(
                minutes,
                minutes.in(language),
                signatureBlock(minutes, checkpoint, Locale.forLanguageTag(language)),
                List.of(),
                language,
                warned);
    }

    private byte[] print(
            Minutes minutes,
            MinutesText text,
            MinutesSignatureBlock closing,
            List<String> notes,
            String language,
            boolean warned) {
        Map<String, Object> values = new HashMap<>();
        values.put("language", language);
        values.put("text", text);
        values.put("notes", notes);
        values.put("warned", warned);
        values.put("closing", closing);
        values.put("running", text.title() + " · " + text.body());
        return printer.print(new PdfSheet(
                "council/minutes-paper",
                values,
                Locale.forLanguageTag(language),
                id(minutes, language + text.title() + notes),
                lastChange(minutes),
                true));
    }

    /** Returns the block below the text: approval, signatures and hashes. */
    public MinutesSignatureBlock signatureBlock(Minutes minutes, Locale language) {
        return signatureBlock(minutes, minutes.checkpoint(), language);
    }

    private MinutesSignatureBlock signatureBlock(Minutes minutes, @Nullable String checkpoint, Locale language) {
        Set<UUID> ids = new HashSet<>(List.of(minutes.chair(), minutes.secretary()));
        minutes.signatures().forEach(it -> ids.add(it.person()));
        if (minutes.approval() != null) {
            ids.add(minutes.approval().by());
        }
        Map<UUID, String> names =
                people.all(ids).values().stream().collect(Collectors.toMap(PersonView::id, PersonView::displayName));
        return MinutesSignatureBlock.of(
                minutes,
                minutesOnAgenda.isAhead(minutes),
                proofs.entryHash(minutes),
                checkpoint,
                new MinutesFormatter(texts, language, calendar, names));
    }

    private static Instant lastChange(Minutes minutes) {
        Instant approved = minutes.approval() == null
                ? minutes.draftedAt()
                : minutes.approval().at();
        return minutes.signatures().isEmpty()
                ? approved
                : minutes.signatures().getLast().at();
    }

    private static UUID id(Minutes minutes, String variant) {
        String state = minutes.id() + " " + variant + " " + minutes.status() + " "
                + minutes.signatures().size() + " " + minutes.digest();
        return UUID.nameUUIDFromBytes(state.getBytes(StandardCharsets.UTF_8));
    }
}
