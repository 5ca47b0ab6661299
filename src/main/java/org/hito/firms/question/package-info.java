/**
 * Questions to firms about their needs and, once per answer, about the outcome. They go by mail if a contact has consented,
 * and otherwise by a call. Owns the model {@code firm-call}.
 */
@NamedInterface("question")
@NullMarked
package org.hito.firms.question;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
