/** The orderly closure of an initiative by its council's decision: its open items and their outcomes. */
@NullMarked
package org.hito.operation.closing;

import org.jspecify.annotations.NullMarked;
