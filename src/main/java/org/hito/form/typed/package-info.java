/** Parsers that normalise user input: numbers, amounts of money, tax ids, phone numbers, mail addresses and plain text. */
@NamedInterface("typed")
@NullMarked
package org.hito.form.typed;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
