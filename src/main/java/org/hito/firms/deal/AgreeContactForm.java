package org.hito.firms.deal;

/**
 * Two that go on with one another.
 *
 * @param firm id of a firm at the encounter
 * @param other by name
 */
public record AgreeContactForm(String firm, String other, String agreed) {}
