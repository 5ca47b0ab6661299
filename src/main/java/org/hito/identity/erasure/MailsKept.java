package org.hito.identity.erasure;

/** How long sent mails are kept, which whoever installs Hito decides. */
public interface MailsKept {

    long days();
}
