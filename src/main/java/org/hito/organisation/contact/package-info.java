/**
 * Contact persons of organisations. A team may contact them only with a recorded, valid consent and for its purpose (Ley
 * 1581/2012). Their personal data can be erased, while the consent stays verifiable.
 */
@NamedInterface("contact")
@NullMarked
package org.hito.organisation.contact;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
