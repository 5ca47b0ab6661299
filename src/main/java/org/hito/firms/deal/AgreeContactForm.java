package org.hito.firms.deal;

/**
 * The form data for two parties that agreed to follow up.
 *
 * @param firm the id of a firm at the event
 * @param other the other party's name
 */
record AgreeContactForm(String firm, String other, String agreed) {}
