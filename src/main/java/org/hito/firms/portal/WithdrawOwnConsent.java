package org.hito.firms.portal;

import java.util.List;
import java.util.stream.Collectors;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.OpenToFirms;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.organisation.contact.ReachableContacts;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;

/** A signed-in contact withdraws their consent. Their account ends with the consent under which it was opened. */
@OpenToFirms
@CommandRoute(
        name = "withdraw-own-consent",
        summary = "Withdraw your own consent for the given purpose, or without one for all",
        page = "/firm/consents/withdraw",
        query = "purpose",
        notice = "business.own.consent.withdrawn")
@Irreversible("confirm.withdraw-consent")
class WithdrawOwnConsent
        implements ButtonCommand<WithdrawOwnConsent.Selection, WithdrawOwnConsent.WithdrawnConsents>,
                SubjectLoader<WithdrawOwnConsent.Selection> {

    record Selection(List<Contact> consents) {}

    record WithdrawnConsents(List<ContactPurpose> purposes) {}

    private final OwnFirm firm;
    private final ReachableContacts contacts;
    private final MessageSource texts;

    WithdrawOwnConsent(OwnFirm firm, ReachableContacts contacts, MessageSource texts) {
        this.firm = firm;
        this.contacts = contacts;
        this.texts = texts;
    }

    @Override
    public Selection find(Target target) {
        String purpose = target.parameter("purpose");
        List<Contact> consents = firm.consents().stream()
                .filter(it -> purpose == null || it.purpose().name().equals(purpose))
                .toList();
        if (consents.isEmpty()) {
            throw new NotFound("problem.not-found");
        }
        return new Selection(consents);
    }

    @Override
    public String title(Selection selection) {
        return selection.consents().stream()
                .map(it -> texts.getMessage("ContactPurpose." + it.purpose(), null, LocaleContextHolder.getLocale()))
                .distinct()
                .collect(Collectors.joining(" · "));
    }

    @Override
    public String page(Selection selection) {
        return "/firm";
    }

    /** People find only their own consents. */
    @Override
    public Permission permission(Selection selection) {
        return Permission.granted();
    }

    @Override
    public WithdrawnConsents execute(Selection selection) {
        selection.consents().forEach(it -> contacts.withdrawConsent(it.id()));
        return new WithdrawnConsents(
                selection.consents().stream().map(Contact::purpose).distinct().toList());
    }
}
