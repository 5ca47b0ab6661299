package org.hito.form;

/** A document as shown in a form: its name, a short description (type, size) and its download link. */
public record FormDocument(String id, String name, String about, String href) {}
