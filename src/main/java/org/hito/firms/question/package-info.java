/**
 * Sends questions to firms, such as what they need and what they gained from the initiative's response. A question goes
 * by mail if a contact has consented; otherwise the team gets a task to phone the firm. Owns the BPMN process
 * {@code firm-call}.
 */
@NamedInterface("question")
@NullMarked
package org.hito.firms.question;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
