package io.aion.fleet.desired;

/** The file is no longer the one that somebody has read and changed: to replace it would undo another person's change unseen. */
public final class ChangedMeanwhile extends CannotApply {

    ChangedMeanwhile(String name) {
        super(name + " has changed since you read it; read it again, and put your change into the new text");
    }
}
