/**
 * What firms are asked, by mail where a contact agreed to it and by a call where none did: what they need, and once what an answer
 * brought them. It owns the model {@code firm-call}.
 */
@NamedInterface("question")
@NullMarked
package org.hito.firms.question;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
