/** The pages and REST endpoints for an organisation's contacts, for the teams of initiatives in which it participates. */
@org.jspecify.annotations.NullMarked
package org.hito.organisation.contact.web;
