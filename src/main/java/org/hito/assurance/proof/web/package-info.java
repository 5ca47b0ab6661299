@NullMarked
package org.hito.assurance.proof.web;

import org.jspecify.annotations.NullMarked;
