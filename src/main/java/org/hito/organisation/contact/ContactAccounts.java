package org.hito.organisation.contact;

import org.hito.identity.account.FirmAccounts;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Closes or erases a contact's account, which must not outlast the consent. */
@Component
class ContactAccounts {

    private final FirmAccounts accounts;

    ContactAccounts(FirmAccounts accounts) {
        this.accounts = accounts;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void end(Contact contact) {
        if (contact.account() != null) {
            accounts.close(contact.account());
        }
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void forget(Contact contact) {
        if (contact.account() != null) {
            accounts.erase(contact.account());
        }
    }
}
