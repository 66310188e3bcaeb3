package io.aion.messaging.sending;

import io.aion.messaging.SenderSettings;
import java.time.Duration;

/**
 * The state machine that throttles a sender after a nack from a full queue. The sender first waits for all outstanding
 * responses. It then resends one message at a time with growing pauses, and returns to full speed after enough
 * consecutive confirms.
 */
sealed interface SendPace {

    int inFlight();

    SendPace confirmed();

    SendPace nacked();

    /**
     * The fixed limits. Pauses grow tenfold, so that a long wait causes few resends.
     *
     * @param inFlight the maximum number of messages in flight at full speed
     * @param widenAfter the number of consecutive confirms that restores full speed
     */
    record Rules(int inFlight, int widenAfter, Duration firstPause, Duration longestPause) {

        private static final int GROWTH = 10;

        static Rules of(SenderSettings settings) {
            int inFlight = settings.strictOrder() ? 1 : settings.inFlight();
            return new Rules(inFlight, settings.widenAfter(), settings.firstPause(), settings.longestPause());
        }

        SendPace start() {
            return new FullSpeed(this);
        }

        /** Returns a state that sends one message at a time, without a pause. */
        SendPace oneAtATime() {
            return new OneAtATime(this, 0, Duration.ZERO, Duration.ZERO);
        }

        private Duration nextPause(Duration pause) {
            if (pause.isZero()) {
                return firstPause;
            }
            Duration grown = pause.multipliedBy(GROWTH);
            return grown.compareTo(longestPause) > 0 ? longestPause : grown;
        }
    }

    /** Sends at full speed. */
    record FullSpeed(Rules rules) implements SendPace {
        @Override
        public int inFlight() {
            return rules.inFlight;
        }

        @Override
        public SendPace confirmed() {
            return this;
        }

        @Override
        public SendPace nacked() {
            return new Draining(rules);
        }
    }

    /** Sends nothing until all messages in flight are answered, so that the order for resending is known. */
    record Draining(Rules rules) implements SendPace {
        @Override
        public int inFlight() {
            return 0;
        }

        @Override
        public SendPace confirmed() {
            return this;
        }

        @Override
        public SendPace nacked() {
            return this;
        }

        /** Returns the state after all messages are answered. */
        OneAtATime drained() {
            return new OneAtATime(rules, 0, rules.firstPause, rules.firstPause);
        }
    }

    /**
     * Sends one message at a time.
     *
     * @param confirms the number of consecutive confirms
     * @param pause the pause before the next message; may be zero
     * @param last the previous pause; zero after a confirm
     */
    record OneAtATime(Rules rules, int confirms, Duration pause, Duration last) implements SendPace {
        @Override
        public int inFlight() {
            return 1;
        }

        @Override
        public SendPace confirmed() {
            return confirms + 1 >= rules.widenAfter
                    ? new FullSpeed(rules)
                    : new OneAtATime(rules, confirms + 1, Duration.ZERO, Duration.ZERO);
        }

        @Override
        public SendPace nacked() {
            Duration next = rules.nextPause(last);
            return new OneAtATime(rules, 0, next, next);
        }

        /** Returns the state after the pause has elapsed. */
        OneAtATime paused() {
            return new OneAtATime(rules, confirms, Duration.ZERO, last);
        }
    }
}
