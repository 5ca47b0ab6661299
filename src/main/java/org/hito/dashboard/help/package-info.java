/** Help inside the product: a guide for each role, a glossary and a checklist for new directors. */
@NullMarked
package org.hito.dashboard.help;

import org.jspecify.annotations.NullMarked;
