package org.hito.operation.agreement;

/** The text of a new version of the members' agreement. */
record WriteAgreementForm(String text) {}
