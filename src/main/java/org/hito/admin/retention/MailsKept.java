package org.hito.admin.retention;

/** How long sent mails are kept, which whoever installs Hito decides. */
public interface MailsKept {

    long days();
}
