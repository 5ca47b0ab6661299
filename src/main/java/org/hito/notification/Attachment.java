package org.hito.notification;

/** A PDF that is sent with a mail. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Attachment(String name, byte[] content) {}
