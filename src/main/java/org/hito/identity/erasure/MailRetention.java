package org.hito.identity.erasure;

/** The retention period of sent mails, from the installation's configuration. */
public interface MailRetention {

    long days();
}
