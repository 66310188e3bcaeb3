/** {@code services.test.yml}: how it is read, run, judged and written. */
@NullMarked
package io.aion.ctl.trial.cases;

import org.jspecify.annotations.NullMarked;
