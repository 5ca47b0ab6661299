package org.hito.firms.question;

import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.need.Need;
import org.hito.identity.SecretToken;
import org.hito.initiative.Initiatives;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ContactMail;
import org.hito.organisation.contact.ReachableContacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Sends a question to a firm. A contact who has consented gets a mail with a secret link. If there is no such contact, or
 * mail is not set up, the team gets a task to call the firm. Colombia's data protection law (Ley 1581 of 2012) requires the
 * consent.
 */
@Component
public class FirmQuestionSender {

    private final FirmQuestionTable table;
    private final ReachableContacts contacts;
    private final ContactMail mail;
    private final ParticipantRegister register;
    private final Initiatives initiatives;
    private final FirmCalls calls;
    private final AuditLog auditLog;
    private final DateFormatter dateFormatter;
    private final Clock clock;

    FirmQuestionSender(
            FirmQuestionTable table,
            ReachableContacts contacts,
            ContactMail mail,
            ParticipantRegister register,
            Initiatives initiatives,
            FirmCalls calls,
            AuditLog auditLog,
            DateFormatter dateFormatter,
            Clock clock) {
        this.table = table;
        this.contacts = contacts;
        this.mail = mail;
        this.register = register;
        this.initiatives = initiatives;
        this.calls = calls;
        this.auditLog = auditLog;
        this.dateFormatter = dateFormatter;
        this.clock = clock;
    }

    /** Asks a firm in the initiative's register for its needs, on behalf of the team. */
    FirmQuestion askForNeeds(UUID initiative, UUID firm) {
        Need.Firm asked = register.of(initiative).stream()
                .filter(it -> it.organisation().equals(firm))
                .findFirst()
                .map(it -> new Need.Firm(firm, it.actor().name()))
                .orElseThrow(() -> new NotFound("problem.actor-not-found"));
        table.open(initiative).stream()
                .filter(it ->
                        it.about() == FirmQuestionKind.NEEDS && it.firm().id().equals(firm))
                .findFirst()
                .ifPresent(it -> {
                    throw StateConflict.harmless("problem.firm-asked", asked.name(), dateFormatter.day(it.askedAt()));
                });
        return ask(initiative, asked, FirmQuestionKind.NEEDS, new Link(null, null, null), Map.of())
                .orElseThrow();
    }

    /** Asks a firm for the outcome of the answer to its need. Returns empty if it was already asked. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Optional<FirmQuestion> askForOutcome(Need need) {
        UUID answer = Objects.requireNonNull(need.answer()).id();
        return ask(
                need.initiative(),
                Objects.requireNonNull(need.firm()),
                FirmQuestionKind.OUTCOME,
                new Link(answer, null, null),
                Map.of(
                        "what",
                        need.what(),
                        "with",
                        Objects.requireNonNullElse(need.answer().name(), "")));
    }

    /**
     * Sends a question about a firm event.
     *
     * @param letter selects the mail text {@code business.mail.<letter>}
     * @param extraFacts the values of the mail's placeholders
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public FirmQuestion askAboutEvent(
            UUID firmEvent,
            UUID initiative,
            Need.Firm firm,
            FirmQuestionKind about,
            String letter,
            Map<String, String> extraFacts) {
        return ask(initiative, firm, about, new Link(null, firmEvent, null), letter, extraFacts)
                .orElseThrow();
    }

    /**
     * Sends a question about another subject, such as a charge.
     *
     * @param extraFacts the values of the mail's placeholders
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public FirmQuestion askAboutSubject(
            UUID subject, UUID initiative, Need.Firm firm, FirmQuestionKind about, Map<String, String> extraFacts) {
        return ask(initiative, firm, about, new Link(null, null, subject), extraFacts)
                .orElseThrow();
    }

    /** Mails a contact who has consented. No reply is expected, and no task to call is created. */
    @Transactional(propagation = Propagation.MANDATORY)
    void notifyByMail(
            UUID subject, UUID initiative, Need.Firm firm, FirmQuestionKind about, Map<String, String> extraFacts) {
        reachable(firm, about).ifPresent(it -> {
            Link link = new Link(null, null, subject);
            send(question(initiative, firm, about, link, it, clock.instant()), it, about.name(), extraFacts);
        });
    }

    /** Whether the firm can be reached by mail. Otherwise it must be called. */
    public boolean reachableByMail(Need.Firm firm, FirmQuestionKind about) {
        return reachable(firm, about).isPresent();
    }

    /** The subject of a question. Components that do not apply are null. */
    private record Link(
            @Nullable UUID answer,
            @Nullable UUID encounter,
            @Nullable UUID subject) {}

    private Optional<Contact> reachable(Need.Firm firm, FirmQuestionKind about) {
        return mail.canSend() ? contacts.of(firm.id(), about.purpose()) : Optional.empty();
    }

    private FirmQuestion question(
            UUID initiative,
            Need.Firm firm,
            FirmQuestionKind about,
            Link link,
            @Nullable Contact contact,
            @Nullable Instant closed) {
        return new FirmQuestion(
                UUID.randomUUID(),
                initiative,
                firm,
                about,
                link.answer(),
                link.encounter(),
                link.subject(),
                contact == null ? null : contact.id(),
                clock.instant(),
                0,
                closed);
    }

    private Optional<FirmQuestion> ask(
            UUID initiative, Need.Firm firm, FirmQuestionKind about, Link link, Map<String, String> extraFacts) {
        return ask(initiative, firm, about, link, about.name(), extraFacts);
    }

    private Optional<FirmQuestion> ask(
            UUID initiative,
            Need.Firm firm,
            FirmQuestionKind about,
            Link link,
            String letter,
            Map<String, String> extraFacts) {
        Contact contact = reachable(firm, about).orElse(null);
        FirmQuestion asked = question(initiative, firm, about, link, contact, null);
        if (contact != null) {
            return send(asked, contact, letter, extraFacts) ? Optional.of(asked) : Optional.empty();
        }
        if (!table.add(asked, null)) {
            return Optional.empty();
        }
        calls.begin(asked);
        record(FirmAuditEvents.FIRM_TO_CALL, asked);
        return Optional.of(asked);
    }

    /** Returns false if the firm was already asked. */
    private boolean send(FirmQuestion asked, Contact to, String letter, Map<String, String> extraFacts) {
        String secret = SecretToken.random();
        if (!table.add(asked, secret)) {
            return false;
        }
        Map<String, String> facts = new HashMap<>(extraFacts);
        facts.put("firm", asked.firm().name());
        facts.put("initiative", initiatives.get(asked.initiative()).name());
        mail.write(to, "business.mail." + letter, facts, "/firms/" + secret);
        record(FirmAuditEvents.FIRM_WRITTEN_TO, asked);
        return true;
    }

    private void record(String event, FirmQuestion asked) {
        auditLog.record(AuditEntry.of(AuditStream.initiative(asked.initiative()), event)
                .with("question", asked.id().toString())
                .with("firm", asked.firm().name())
                .with("about", asked.about().name()));
    }
}
